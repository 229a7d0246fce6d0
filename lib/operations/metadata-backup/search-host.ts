// What a host shows of a node's metadata. Read-only.

import { askHostOnce } from '@/lib/cluster/backup-files/ask-host-once';
import { chosen, type Part } from '@/lib/cluster/backup-files/commands';
import type { LocatedKind } from '@/lib/cluster/backup-files/kinds';
import { type Remote, rowsOf } from '@/lib/cluster/backup-files/list-links';
import { type Settings, volumesOf } from '@/lib/cluster/backup-files/server-items';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { REAL_PATH } from '@/lib/core/commands/directories';
import { quote, quoteAll } from '@/lib/core/commands/quote';
import { errorEnding } from '@/lib/core/errors/system-errors';

export interface Seen<P extends Part> {
  part: P;
  exists: boolean;
  /** The resolved directory if the part has files, or cannot be entered. The backup reports the latter. */
  filled: string;
  hasSubdirectories: boolean;
}

/** Looks at each part. `test` is a test of `find` that a file must pass in order to count. */
export async function look<P extends Part>(remote: Remote, parts: P[], test = ''): Promise<Seen<P>[]> {
  const probe = (part: Part): string =>
    [
      `p=${quote(part.path)}; e=; r=; s=; if [ -d "$p" ]; then e=y`,
      `{ f=$(cd "$p" && exec ${chosen(part)} ! -type d ${test} -print -quit); } 2>/dev/null && [ -z "$f" ] || real "$p"`,
      'for f in "$p"/* "$p"/.[!.]* "$p"/..?*; do [ -L "$f" ] || [ ! -d "$f" ] || { s=y; break; }; done; fi',
      `printf 'part\\t%s\\t%s\\t%s\\n' "$e" "$s" "$r"`,
    ].join('\n');
  const rows = await askHostOnce(remote.conn, parts, probe, (some) =>
    rowsOf(remote, [REAL_PATH, ...some.map(probe)], 'search for the metadata'),
  );
  return parts.map((part, at) => {
    const [, exists, below, filled = ''] = rows[at] ?? [];
    return { part, exists: Boolean(exists), filled, hasSubdirectories: Boolean(below) };
  });
}

/** Files that give a directory away, whatever its own name. */
const HINTS: Record<LocatedKind, string[]> = {
  dfsMeta: ['DFS*'],
  raft: ['raft*'],
  chunkMeta: ['editlog*', 'checkpoint*'],
  sysmgmt: ['aclEditlog*'],
};
/** Table data, copies, and other logs with similar files. */
const ELSEWHERE =
  `CHUNKS .* *.deck-* *backup* *bak *old *TSDB* *PKEY* *IOTDB* *OLTP* *redo* *stream* *mvcc* *recover*
  modules plugins`.split(/\s+/);

const anyName = (patterns: string[]): string =>
  `\\( ${patterns.map((each) => `-iname ${quote(each)}`).join(' -o ')} \\)`;

/** Returns the directories that have files of this kind: those of `flat` themselves, and any in or below `roots`. */
export async function search(
  remote: Remote,
  kind: LocatedKind,
  roots: string[],
  flat: string[] = [],
): Promise<string[]> {
  const find = (dir: string, depth: number): string =>
    `find -H ${quote(dir)} -mindepth 1 -maxdepth ${depth} -type d ${anyName(ELSEWHERE)} -prune -o -type f ${anyName(HINTS[kind])} ! -name '*.log' -printf '%h\\n' 2>/dev/null | sort -u`;
  const commands = [...flat.map((dir) => find(dir, 1)), ...roots.map((dir) => find(dir, 3))];
  return [...new Set((await rowsOf(remote, commands, 'search for the metadata')).map(([dir = '']) => dir))];
}

/** Returns those of `others` that have newer files than the part, and are no copy of it. */
export async function newerThan(
  remote: Remote,
  kind: LocatedKind,
  part: Part,
  others: string[],
): Promise<string[]> {
  if (others.length === 0) return [];
  // A shared directory also holds logs, which say nothing about the metadata.
  const files = `find . -maxdepth 1 -type f ${part.only ? `${anyName(HINTS[kind])} ! -name '*.log'` : ''}`;
  const probe = (other: string): string =>
    [
      `latest() { (cd "$1" && ${files} -printf '%T@\\n') | cut -d. -f1 | sort -n | tail -n 1; }`,
      `sums() { (cd "$1" && ${files} -exec cksum {} +) | sort; }`,
      `a=${quote(part.path)}; b=${quote(other)}`,
      // The times are compared again, because a write during the sums makes a fresh copy differ.
      `newer() { [ "$(latest "$b")" -gt "$(latest "$a")" ] 2>/dev/null; }`,
      `if newer && [ "$(sums "$a")" != "$(sums "$b")" ] && newer; then printf '%s\\n' "$b"; fi`,
    ].join('\n');
  return (await rowsOf(remote, others.map(probe), 'search for the metadata')).map(([path = '']) => path);
}

/** A volume that cannot be searched may hold data, unless the cluster says that it has no databases. */
export async function hasTableFiles(
  remote: Remote,
  node: NodeArgs,
  settings: Settings,
  hasDatabases?: boolean,
): Promise<boolean> {
  const chunks = quoteAll(volumesOf(node, settings).map((dir) => `${dir}/CHUNKS/`));
  const errors = hasDatabases === false ? '2>/dev/null' : `2>&1 | grep -vE ': ${errorEnding('missing')}'`;
  const command = `LC_ALL=C find ${chunks} -type f -print -quit ${errors}`;
  return (await rowsOf(remote, [command], 'search for table data')).length > 0;
}
