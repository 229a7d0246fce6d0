import { afterAll, expect, test } from 'vitest';
import { parseObject } from '@/lib/protocols/dolphindb/client';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import {
  countRows,
  partitionRows,
  partitionStates,
  tableSchema,
  tabletSums,
  topRows,
} from '@/lib/protocols/dolphindb/tables';
import { toValue } from '@/lib/protocols/dolphindb/values';
import { encode } from '../codec.ts';
import { chunkTable } from '../functions/chunk-tables.ts';
import type { Node } from '../node.ts';
import { FakeCluster } from './fake-cluster.ts';

const cluster = new FakeCluster();
afterAll(() => cluster.close());

/** Returns a session with Deck's interface but no network connection. */
function sessionOn(script: ReturnType<FakeCluster['session']>): DdbSession {
  const run = async (source: string) => toValue(parseObject(encode(await script.run(source)), true));
  return { run } as unknown as DdbSession;
}

test('Deck’s table queries return correct results on a cluster with two replicas', async () => {
  const data = cluster.session('datanode1');
  await data.run(`
db = database("dfs://shop", VALUE, 2024.01.01..2024.01.09, , "TSDB")
t = table(2024.01.01 + 0..5 as day, 1..6 as qty)
pt = db.createPartitionedTable(t, "sales", \`day, , \`day)
pt.append!(t)
db.createPartitionedTable(t, "other", \`day, , \`day).append!(t)`);
  const table = { database: 'dfs://shop', name: 'sales' };
  const nodes = ['datanode1', 'datanode2', 'datanode3'];
  const sums = await Promise.all(nodes.map((node) => tabletSums(sessionOn(cluster.session(node)), table)));
  const all = sums.flat();
  expect(all.reduce((n, { partitions }) => n + partitions, 0)).toBe(12);
  expect(
    all.every(({ bytes, folder, table: name }) => bytes > 0 && folder === 'shop' && name === 'sales'),
  ).toBe(true);
  const session = sessionOn(data);
  expect((await tabletSums(session)).map((sum) => sum.table)).toEqual(['other', 'sales']);
  expect(await countRows(session, table)).toBe(6);
  expect(await topRows(session, table, 2)).toMatchObject({
    total: 2,
    columns: [{ name: 'day' }, { name: 'qty' }],
  });
  expect(await tableSchema(session, table)).toEqual({
    engine: 'TSDB',
    comment: '',
    columns: [
      { name: 'day', type: 'DATE', comment: '' },
      { name: 'qty', type: 'INT', comment: '' },
    ],
    partitionedBy: [{ column: 'day', scheme: 'VALUE' }],
    sortColumns: ['day'],
    ownChunks: true,
  });

  const databases = Object.fromEntries(cluster.databases().map((meta) => [meta.url, meta]));
  const node = { cluster: { group: { state: { databases } } } } as unknown as Node;
  const leader = sessionOn(
    cluster.session('controller1', 'controller', { getClusterChunksStatus: () => chunkTable(node) }),
  );
  const at = { database: 'dfs://shop', mark: all[0]?.example.split('/').at(-1) as string };
  expect(await partitionStates(leader, at)).toEqual({ COMPLETE: 6 });
  expect(await partitionStates(leader, { database: 'dfs://shop' })).toEqual({ COMPLETE: 12 });
  const [last, ...more] = await partitionRows(leader, at, { offset: 0, limit: 2 });
  expect(more).toHaveLength(1);
  expect(last).toMatchObject({ file: `/shop/20240106/${at.mark}`, state: 'COMPLETE', version: 1 });
  expect(last?.replicas.split(',')).toHaveLength(2);
  await expect(countRows(session, { database: 'dfs://a"', name: 't' })).rejects.toThrow('not a name');
});
