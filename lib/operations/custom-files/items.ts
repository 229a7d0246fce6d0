import { posix } from 'node:path';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import { type Entry, type FileSet, pathText } from './listing';

/** An item larger than this is data rather than a plugin or a script. */
export const ITEM_BYTES = 2 * 1024 ** 3;

/** Only the directories of a node or of another installation contain these. */
const FOREIGN = /(^|\/)(CHUNK_METADATA|sysmgmt|dfsMeta|raft\/raft[^/]*)(\/|$)/;

/** A unit that a review names: one plugin, one module, one directory or one file. */
export interface Item {
  /** On the source host. */
  path: string;
  entries: Entry[];
  bytes: number;
}

/** Groups entries by their first name, or by a deeper one in `plugins`, `modules` and the directories above `open` paths. */
export function itemsOf(set: FileSet, entries: readonly Entry[], open: readonly string[] = []): Item[] {
  const parents = set.only ? [] : [...open, ...['plugins', 'modules'].map((name) => `${set.from}/${name}`)];
  const items = new Map<string, Item>();
  for (const entry of entries) {
    let path = set.from;
    for (const name of pathText(entry.path).split('/')) {
      path = posix.join(path, name);
      if (!parents.some((parent) => isWithin(parent, path))) break;
    }
    const item = items.get(path) ?? { path, entries: [], bytes: 0 };
    item.entries.push(entry);
    item.bytes += entry.size;
    items.set(path, item);
  }
  return [...items.values()];
}

/** Returns whether an item holds a node's data or another installation. */
export const isForeign = ({ entries }: Item): boolean =>
  entries.some(({ path, type }) => FOREIGN.test(path) || (type === 'file' && path.endsWith('/dolphindb')));
