import { z } from 'zod';
import { execWhole } from '@/lib/cluster/installations/remote';
import { FILE_SYSTEM_ENTRIES } from '@/lib/core/commands/contents';
import { failingOnFindErrors } from '@/lib/core/commands/find-errors';
import { isHidden } from '@/lib/core/commands/hidden-path';
import { quote } from '@/lib/core/commands/quote';
import type { ExecOptions, HostConnection } from '@/lib/protocols/ssh/types';

const Path = z.string().startsWith('/');

/** Files to copy from a directory on one host to a directory on another. */
export const FileSet = z.object({
  hostId: z.string(),
  address: z.string(),
  from: Path,
  to: Path,
  /** One name in `from`. Absent: `from` is the directory of the executable, and everything in it counts. */
  only: z.string().optional(),
  /** Paths on the source host to skip, even if they are reached under another name. */
  skip: z.array(Path),
});
export type FileSet = z.infer<typeof FileSet>;

export interface Entry {
  /** Relative to the set's directory, one character per byte: names need not be UTF-8. */
  path: string;
  type: 'file' | 'directory' | 'unreadable';
  size: number;
  sha256?: string;
}

/** A host and the limits of commands on it. */
export interface Remote extends Pick<ExecOptions, 'timeoutMs' | 'signal'> {
  conn: HostConnection;
}

/** Returns a path of a listing as text. */
export const pathText = (path: string): string => Buffer.from(path, 'latin1').toString('utf8');

/** Returns paths as the input of `base64 -d | xargs -0`. */
export const pathList = (entries: readonly Entry[]): string =>
  Buffer.from(entries.map(({ path }) => `./${path}\0`).join(''), 'latin1').toString('base64');

/** Left behind by Deck or by the file system. */
const NEVER = ['.deck*', '*.deck-*', ...FILE_SYSTEM_ENTRIES];
/** Files that Deck writes for each host, that belong to one host's processes, or that an upgrade leaves at their first version. */
const PER_HOST = `controller.cfg agent.cfg cluster.cfg cluster.nodes dolphindb.cfg dolphindb.lic
  startController.sh startAgent.sh stopController.sh stopAllNode.sh startSingle.sh stopSingle.sh upgrade.sh
  *.log *.nohup nohup.out *.pid core core.[0-9]* DolphinDB_*.zip DFSMetaLog.* DFSMasterMetaCheckpoint.*`.split(
  /\s+/,
);

const anyName = (names: string[]) => names.map((name) => `-name ${quote(name)}`).join(' -o ');

/** Maximum listing size for one name in the directory: about 50,000 files. */
const LISTING_BYTES = 4_000_000;

/** Links are followed, because their targets do not exist on the other host. */
function listCommand({ from, only, skip }: FileSet): string {
  // A copy of the executable marks another installation, so it is listed below the top level.
  const perHost = anyName(PER_HOST);
  const unwanted = only ? '' : `-o -path ./dolphindb -o -type f \\( ${perHost} \\)`;
  const list = [
    `for e in ${only ? quote(`./${only}`) : './*'}; do`,
    `if ${isHidden('"$e"')}; then printf '? 0 %s\\0' "$e"; continue; fi`,
    `{ find -L "$e" \\( ${anyName(NEVER)} ${unwanted} "$@" \\) -prune -o ! -readable -printf '? 0 %p\\0' -prune \\`,
    `-o \\( -type f -o -type d \\) -printf '%y %s %p\\0'; printf 'whole\\0'; } | head -c ${LISTING_BYTES}`,
    `printf '\\0next %s\\0' "$e"`,
    'done | base64',
  ].join('\n');
  return [
    `cd ${quote(from)} || exit 72; set --`,
    ...skip.map((path) => `[ ! -e ${quote(path)} ] || set -- "$@" -o -samefile ${quote(path)}`),
    failingOnFindErrors(list),
  ].join('\n');
}

async function bytesFrom({ conn, ...options }: Remote, command: string, more: Partial<ExecOptions>) {
  const { stdout } = await execWhole(conn, command, { ...options, ...more });
  return Buffer.from(stdout, 'base64').toString('latin1');
}

const TYPES: Record<string, Entry['type']> = { f: 'file', d: 'directory', '?': 'unreadable' };

/** Lists a set on its source host. `cut` has the names with too many files to list. */
export async function listSet(remote: Remote, set: FileSet): Promise<{ entries: Entry[]; cut: string[] }> {
  const text = await bytesFrom(remote, listCommand(set), { label: `list ${set.from}` });
  const entries: Entry[] = [];
  const cut: string[] = [];
  let isWhole = false;
  for (const record of text.split('\0')) {
    const [, letter = '', size, path] = /^([fd?]) (\d+) \.\/([\s\S]+)$/.exec(record) ?? [];
    const type = TYPES[letter];
    if (type && path) entries.push({ path, type, size: type === 'file' ? Number(size) : 0 });
    if (record.startsWith('next ./') && !isWhole) cut.push(record.slice('next ./'.length));
    if (record !== '') isWhole = record === 'whole';
  }
  return { entries, cut };
}

const ESCAPES: Record<string, string> = { n: '\n', r: '\r', '\\': '\\' };

/** Returns the SHA-256 of those of the files that exist in `dir`, by path. */
export async function hashFiles(
  remote: Remote,
  dir: string,
  files: readonly Entry[],
): Promise<Map<string, string>> {
  const hashes = new Map<string, string>();
  if (files.length === 0) return hashes;
  const command = `base64 -d | { cd ${quote(dir)} && xargs -0 -r sha256sum -- || cat >/dev/null; } 2>/dev/null | base64`;
  const text = await bytesFrom(remote, command, { label: `hash files in ${dir}`, stdin: pathList(files) });
  for (const line of text.split('\n')) {
    const [, escaped, hash, path] = /^(\\?)([0-9a-f]{64}) [ *]\.\/([\s\S]+)$/.exec(line) ?? [];
    if (hash && path) hashes.set(escaped ? path.replace(/\\(.)/g, (_, c) => ESCAPES[c] ?? c) : path, hash);
  }
  return hashes;
}
