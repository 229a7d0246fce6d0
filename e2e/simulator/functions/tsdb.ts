import { chunkConditions } from '../chunk-conditions.ts';
import { ServerError } from '../errors.ts';
import { formatVector } from '../script/format.ts';
import type { ChunkMeta, NodeHost } from '../script/host.ts';
import { readRows } from '../script/store/column-files.ts';
import { chunkFolder, type Database, databases, needDataHost } from '../script/store/definition.ts';
import { longVector, stringVector, T } from '../script/values.ts';
import { listing } from './columns.ts';
import { needText, type ServerFunction, texts } from './registry.ts';

/** The last of several sort columns is the time, which is not part of the key. */
async function countKeys(host: NodeHost, { url, definition }: Database, chunk: ChunkMeta): Promise<number> {
  const { sortColumns } = definition.tables[chunk.table]!;
  const names = sortColumns.length > 1 ? sortColumns.slice(0, -1) : sortColumns;
  const folder = host.chunks.folder(chunkFolder(url, chunk.partition, chunk.table));
  const { columns } = await readRows(folder, names, chunk.behind?.[host.alias]?.rows ?? chunk.rows);
  const cells = columns.map(({ vector }) => formatVector(vector));
  return new Set(cells[0]?.map((_, row) => cells.map((column) => column[row]).join('\0'))).size;
}

export const tsdb: Record<string, ServerFunction> = {
  getLevelFileIndexCacheStatus(_, { node: { host, serverDir } }) {
    needDataHost(host, 'getLevelFileIndexCacheStatus');
    const gigabytes =
      Number(host.config('TSDBLevelFileIndexCacheSize')) || 0.05 * (Number(host.config('maxMemSize')) || 8);
    const capacity = Math.floor(gigabytes * 2 ** 30);
    const usage = Math.min(capacity, chunkConditions(serverDir).indexBytes ?? 0);
    return { form: 'dict', keys: stringVector(['usage', 'capacity']), values: longVector([usage, capacity]) };
  },
  async getTSDBDataStat(args, { node: { host } }) {
    needDataHost(host, 'getTSDBDataStat');
    if (args.slice(0, 2).some((_, i) => needText(args, i, 'name') !== '*'))
      throw new ServerError('The simulator selects chunks only by chunkId.');
    const ids = args[2] && texts(args[2], 'chunkId');
    const rows: (ChunkMeta & { url: string; keys: number })[] = [];
    for (const database of (await databases(host)).filter(({ engine }) => engine === 'TSDB'))
      for (const chunk of database.chunks)
        if (chunk.replicas.includes(host.alias) && (ids?.includes(chunk.id) ?? true))
          rows.push({ ...chunk, url: database.url, keys: await countKeys(host, database, chunk) });
    return listing(rows, {
      dbName: [T.STRING, ({ url }) => url],
      chunkId: [T.STRING, ({ id }) => id],
      tableName: [T.STRING, ({ table }) => table],
      levelFileCount: [T.INT, () => 1],
      sortKeyEntryCount: [T.INT, ({ keys }) => keys],
    });
  },
};
