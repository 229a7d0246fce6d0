// What is left on a host of a cluster's installations and data.
import 'server-only';
import { inspectDirectory } from '@/lib/cluster/installations/marker';
import { fileOf, ownPathsOf, pathsOf } from '@/lib/cluster/installations/paths';
import { processOf } from '@/lib/cluster/installations/process/processes';
import { linesOf, runCheck } from '@/lib/cluster/installations/remote';
import type { ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { DataDirectory, DataRecord } from '@/lib/cluster/records/node-data';
import { configKeyOf } from '@/lib/cluster/revisions/documents';
import { directoriesOf, filesIn, isVolume } from '@/lib/cluster/storage/directories';
import { shell } from '@/lib/core/commands/quote';
import type { ConfigDocument } from '@/lib/core/config/document';
import { AppError } from '@/lib/core/errors/errors';
import { configFileOf } from '@/lib/core/topology/roles';
import type { HostContext } from '@/lib/runs/action';
import { errorsAbout, type Listing, listingCommand, parseListing } from '@/lib/safety/next-start/listing';
import { matches } from '@/lib/safety/next-start/recognise';
import { effectiveSettings } from '@/lib/safety/next-start/sources';

export interface InstallationRemains {
  at: ResolvedInstallation;
  hasPrograms: boolean;
  hasLicence: boolean;
  hasKeys: boolean;
  /** No config file is left, so neither are the host's own scripts. */
  isBare: boolean;
  /** Names of the config files that are gone. */
  absent: string[];
  /** The other cluster that has claimed the directory. */
  takenBy?: string | undefined;
}

export async function installationRemains(
  ctx: HostContext,
  at: ResolvedInstallation,
): Promise<InstallationRemains> {
  const { binary, licence, programs, data } = pathsOf(at);
  const needed = at.project ? [`${at.project}/.env`] : [binary, `${programs}/dolphindb.dos`];
  const key = `${data}/${at.controller?.alias}/keys/aclPrivate.key`;
  const names = Object.keys(at.files);
  const paths = [...needed, licence, key, ...names.map((name) => fileOf(at, name))];
  const command = shell`for f in ${paths}; do [ ! -f "$f" ] || echo "$f"; done`;
  const there = linesOf(await runCheck(ctx, command, `inspect ${at.dir}`));
  const state = await inspectDirectory(ctx, at.dir);
  const marker = state.kind === 'marked' ? state.marker : undefined;
  const absent = names.filter((name) => !there.includes(fileOf(at, name)));
  return {
    at,
    hasPrograms: Boolean(marker?.package) && needed.every((path) => there.includes(path)),
    hasLicence: there.includes(licence),
    hasKeys: there.includes(key),
    isBare: [at.controller, at.agent].every((node) => !node || absent.includes(configFileOf(node))),
    absent,
    takenBy: marker?.cluster.id === ctx.clusterId ? undefined : marker?.cluster.name,
  };
}

export interface NodeRemains extends NodeArgs {
  isRunning: boolean;
  /** The directories that no longer hold what the node had. */
  directories: DataDirectory[];
  /** Those that hold any files. */
  filled: DataDirectory[];
  /** Its TDEKeyDir, if that had files and now has none. */
  lostKeys: string[];
}

export async function listed(ctx: HostContext, dirs: DataDirectory[]): Promise<Listing> {
  const output = await runCheck(ctx, `{\n${listingCommand(dirs)}\ntrue\n} 2>/dev/null`, 'look for data');
  const rows = output.split('\n').map((line) => line.split('\t'));
  const errors = [...new Set(dirs.flatMap((dir) => errorsAbout(dir, rows)))];
  if (errors.length === 0) return parseListing(dirs, rows);
  throw new AppError('REBUILD-UNREADABLE', {
    en: `Deck could not tell whether the data on ${ctx.conn.address} is lost, because it cannot read the listed paths.`,
    zh: `Deck 无法读取所列路径，因此无法确定 ${ctx.conn.address} 上的数据是否已丢失。`,
    seen: errors.join('\n'),
    remedy: {
      en: 'Let the user that runs DolphinDB read them, then try again. If the disk has failed, unmount it and mount its replacement at the same path.',
      zh: '请允许运行 DolphinDB 的用户读取这些路径后重试。若磁盘已损坏，请将其卸载，并在原路径挂载新磁盘。',
    },
  });
}

const VITAL = ['raft', 'dfsMetaDir', 'volumes', 'chunkMetaDir'];
export const isVital = ({ parameter }: DataDirectory): boolean => VITAL.includes(parameter);

export const isKeyDir = ({ parameter }: DataDirectory): boolean => parameter === 'TDEKeyDir';

/** The record is of another host if a spare takes the node. */
export async function nodeRemains(
  ctx: HostContext,
  node: NodeArgs,
  documents: ConfigDocument[],
  record: DataRecord | undefined,
): Promise<NodeRemains> {
  const text = documents.find(({ key }) => key === configKeyOf(node))?.text;
  const used = directoriesOf(node, effectiveSettings(node, text, node.start?.command ?? []));
  const known =
    record?.hostId === node.hostId ? record.directories.filter(({ container }) => !container) : [];
  const list = await listed(ctx, [...used.flat(), ...known]);
  const hasFiles = (dir: DataDirectory): boolean => Boolean(list(dir)?.files.length);
  const isRunning = (await processOf(ctx, node)) !== undefined;
  const gone = matches(known, used, list).flatMap((each) => (each.verdict === 'same' ? [] : each.known));
  // Deck has never seen the node run, or an unfinished rebuild has dropped its record.
  const unrecorded = used
    .filter((all) => !isRunning && !all.some((dir) => (isVolume(dir) ? list(dir) : hasFiles(dir))))
    .flatMap((all) => all.slice(0, 1))
    .filter((dir) => isVital(dir) && !known.some(({ parameter }) => parameter === dir.parameter));
  const hadKeys = record?.directories.some(
    (dir) => isKeyDir(dir) && !dir.container && dir.contents?.files.length,
  );
  const keys = used.flat().filter(isKeyDir);
  return {
    ...node,
    isRunning,
    lostKeys: hadKeys && !keys.some(hasFiles) ? keys.slice(0, 1).map(({ path }) => path) : [],
    directories: [...gone, ...unrecorded.map((dir) => ({ ...dir, essential: true }))],
    filled: used.flatMap(
      (all) =>
        all.find((dir, at) => hasFiles(dir) && (at === 0 || known.some(({ path }) => path === dir.path))) ??
        [],
    ),
  };
}

/** Returns the other owners of files that only the nodes or Deck can have written. A new system numbers its users anew. */
export async function formerIds(ctx: HostContext, user: string, nodes: NodeRemains[]): Promise<number[]> {
  const paths = nodes.flatMap(({ dir, filled }) => [
    ownPathsOf(dir).marker,
    ...filled.filter((each) => isVital(each) && !each.only).map(filesIn),
  ]);
  const command = shell`stat -c %u -- ${paths} 2>/dev/null | sort -u | grep -vxF -e 0 -e "$(id -u ${user} 2>/dev/null)"; true`;
  return user === 'root' ? [] : linesOf(await runCheck(ctx, command, 'check the owners')).map(Number);
}
