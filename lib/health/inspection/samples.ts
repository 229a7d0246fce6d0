// Chooses the few chunks that are worth reading on each node.
import { groupBy } from '@/lib/core/group-by';
import type { RecentChunk, Tablet } from '@/lib/protocols/dolphindb/inspection';

const STAMPS_PER_NODE = 200;
/** The newest partition may still be in the cache engine, where its keys are not counted. */
const KEYS_PER_TABLE = 3;
const KEYS_PER_NODE = 60;
const SIZES_PER_NODE = 20;

/** Each database's storage engine, by `dfs://…`. */
export type Engines = ReadonlyMap<string, string>;

/** Database names can contain slashes, so the longest match wins. */
function databaseOf(path: string, engines: Engines): string {
  const parts = path.split('/').slice(1, -1);
  while (parts.length > 1 && !engines.has(`dfs://${parts.join('/')}`)) parts.pop();
  return `dfs://${parts.join('/')}`;
}

function idsByNode(chunks: RecentChunk[], max: number): Map<string, string[]> {
  const replicas = chunks.flatMap(({ id, aliases }) => aliases.map((alias) => ({ id, alias })));
  return new Map(
    [...groupBy(replicas, ({ alias }) => alias)].map(([alias, own]) => [
      alias,
      own.slice(0, max).map(({ id }) => id),
    ]),
  );
}

/** Chunk ids by node alias. */
export interface Samples {
  stamps: Map<string, string[]>;
  sortKeys: Map<string, string[]>;
}

export function sampleChunks(recent: RecentChunk[], engines: Engines): Samples {
  const partitions = recent.filter(({ path }) => !/\.tbl$|\/domain$/.test(path));
  // A path ends with its table's physical index.
  const tables = groupBy(
    partitions.filter(({ path }) => engines.get(databaseOf(path, engines)) === 'TSDB'),
    ({ path }) => `${databaseOf(path, engines)} ${path.split('/').at(-1)}`,
  );
  return {
    stamps: idsByNode(partitions, STAMPS_PER_NODE),
    sortKeys: idsByNode(
      [...tables.values()].flatMap((own) => own.slice(0, KEYS_PER_TABLE)),
      KEYS_PER_NODE,
    ),
  };
}

/** Returns the first partition of each of the first tables. */
export function sampleTablets(longest: Tablet[], engines: Engines): (Tablet & { table: string })[] {
  return [...groupBy(longest, ({ path, name }) => `${databaseOf(path, engines)}/${name}`)]
    .slice(0, SIZES_PER_NODE)
    .map(([table, [first]]) => ({ ...first, table }));
}
