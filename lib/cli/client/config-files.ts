import { readdir } from 'node:fs/promises';
import path from 'node:path';
import { z } from 'zod';
import type { Config } from '@/lib/api/requests/config';
import { groupLines, groupText, isGroupKey } from '@/lib/cluster/revisions/documents';
import { deckCommand } from '@/lib/core/commands/deck-command';
import { hideSecrets } from '@/lib/core/config/secret-values';
import { classify } from '@/lib/core/config/tree';
import { withoutBom } from '@/lib/core/encoding/bom';
import { sha256 } from '@/lib/core/hashes/sha256';
import { show } from '@/lib/core/show';
import { LOCK_FILE, readDecoded } from '../read-files';
import { UsageError } from '../usage-error';
import { writeFiles } from '../write-files';
import type { Context } from './context';
import { ifMissing } from './if-missing';

/** The cluster's file hashes when the directory last matched them. They are hashes of masked text, so they reveal no secret. */
const Lock = z.object({ cluster: z.string(), files: z.record(z.string(), z.string()) });
type Lock = z.infer<typeof Lock>;

/** One config file in the cluster and in the directory. */
export interface ConfigFile {
  /** Relative to the directory. */
  file: string;
  /** With secrets masked. */
  live: Config['documents'][number];
  /** The local file as it is. */
  local: string | undefined;
  /** Removes what does not count as a difference. */
  normalise(text: string): string;
  /** The hash of the cluster's file, as the lock file would record it. */
  liveHash: string;
  same: boolean;
  /** The local file differs from the last pull. */
  edited: boolean;
  /** The cluster's file differs from the last pull. */
  moved: boolean;
}

export interface Comparison {
  clusterId: string;
  lock: Lock;
  files: ConfigFile[];
  /** Local config files that the cluster does not have. */
  extra: { file: string; edited: boolean }[];
}

/** Git and editors change line endings, add a byte order mark, and add or drop the last newline. */
export function plain(text: string): string {
  const lines = withoutBom(text).replace(/\r\n?/g, '\n');
  return lines === '' || lines.endsWith('\n') ? lines : `${lines}\n`;
}

/** Lock files of earlier versions hashed a file that had no last newline without one. */
const isRecorded = (text: string, hash: string | undefined): boolean =>
  hash === sha256(text) || hash === sha256(text.replace(/\n$/, ''));

export async function readLocal(directory: string, file: string): Promise<string | undefined> {
  return (await readDecoded(path.join(directory, file)).catch(ifMissing))?.text;
}

async function readLock(directory: string): Promise<Lock | undefined> {
  const text = await readLocal(directory, LOCK_FILE);
  try {
    return text === undefined ? undefined : Lock.parse(JSON.parse(text));
  } catch {
    throw new UsageError({
      en: `${path.join(directory, LOCK_FILE)} is damaged or has a merge conflict: restore it from git`,
      zh: `${path.join(directory, LOCK_FILE)} 已损坏或存在合并冲突，请从 git 恢复`,
    });
  }
}

export function writeLock(directory: string, { cluster, files }: Lock): Promise<void> {
  const sorted = Object.fromEntries(Object.entries(files).sort(([a], [b]) => (a < b ? -1 : 1)));
  return writeFiles(directory, { [LOCK_FILE]: `${JSON.stringify({ cluster, files: sorted }, null, 2)}\n` });
}

async function localFiles(directory: string): Promise<string[]> {
  return ((await readdir(directory).catch(ifMissing)) ?? []).filter(classify).sort();
}

async function compareFile(
  directory: string,
  live: ConfigFile['live'],
  ha: boolean,
  lock: Lock,
): Promise<ConfigFile> {
  const { key, kind, alias } = live;
  // Names that `deck lint` recognises.
  const file = alias ? `${path.parse(kind).name}-${alias}.cfg` : kind;
  // The Raft group stores no comments or blank lines, so a local file is free to have them.
  const normalise = (text: string) =>
    ha && isGroupKey(key) ? groupText(key, groupLines(key, plain(text))) : plain(text);
  const local = await readLocal(directory, file);
  const liveHash = sha256(normalise(live.text));
  const localHash = local === undefined ? undefined : sha256(normalise(local));
  return {
    file,
    live,
    local,
    normalise,
    liveHash,
    same: localHash === liveHash,
    edited: local !== undefined && !isRecorded(normalise(local), lock.files[file]),
    moved: !isRecorded(normalise(live.text), lock.files[file]),
  };
}

/** Compares a directory with its cluster. Only a pull may start without a lock file. */
export async function compare(
  directory: string,
  { api, out, flags }: Context,
  first = false,
): Promise<Comparison> {
  const found = await readLock(directory);
  const name = found?.cluster ?? (first ? flags.cluster : undefined);
  if (name === undefined)
    throw new UsageError({
      en: `${directory} has no ${LOCK_FILE}: run "${deckCommand.pullConfig(directory, 'NAME')}" first`,
      zh: `${directory} 中没有 ${LOCK_FILE}：请先执行“${deckCommand.pullConfig(directory, 'NAME')}”`,
    });
  const cluster = await api.cluster(flags.cluster ?? name);
  if (found && cluster.name !== found.cluster)
    throw new UsageError({
      en: `${directory} holds the files of ${show(found.cluster)}, not of ${show(cluster.name)}: to compare the two clusters, run "${deckCommand.compareConfig(found.cluster, cluster.name)}"`,
      zh: `${directory} 中是 ${show(found.cluster)} 的文件，而不是 ${show(cluster.name)} 的：如需对比两个集群，请执行“${deckCommand.compareConfig(found.cluster, cluster.name)}”`,
    });
  const lock = found ?? { cluster: cluster.name, files: {} };
  const { documents, ha } = await api.get<Config>(`/clusters/${cluster.id}/config?secrets=hidden`);
  const files = await Promise.all(documents.map((live) => compareFile(directory, live, ha, lock)));
  for (const { file, live } of files.filter((each) => each.live.source === 'stored'))
    out.progress({
      en: `Warning: Deck cannot read ${file} from the cluster at the moment and is using the last stored copy instead. ${live.problem?.en ?? ''}`,
      zh: `警告：Deck 目前无法读取 ${file}，改用最近保存的副本。${live.problem?.zh ?? ''}`,
    });
  const others = (await localFiles(directory)).filter((file) => !files.some((each) => each.file === file));
  const extra = await Promise.all(
    others.map(async (file) => ({
      file,
      edited: !isRecorded(plain((await readLocal(directory, file)) ?? ''), lock.files[file]),
    })),
  );
  return { clusterId: cluster.id, lock, files, extra };
}

/** Returns whether a local file holds the value of a secret, which must stay out of git. */
export const holdsSecret = ({ local = '' }: ConfigFile): boolean => hideSecrets(local) !== local;
