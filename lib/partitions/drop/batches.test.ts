import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import * as storage from '@/lib/operations/replicas/health/snapshot';
import * as nodes from '@/lib/operations/replicas/health/unseen-nodes';
import * as replication from '@/lib/partitions/loss/replication';
import * as drops from '@/lib/protocols/dolphindb/drop-partitions';
import * as replicas from '@/lib/protocols/dolphindb/replicas';
import * as sessions from '@/lib/table-backups/restore/source';
import * as notes from '@/lib/table-backups/restore-points/dropped-chunks';
import { atOnce } from '@/lib/testing/at-once';
import { outcome } from '@/lib/testing/outcome';
import { dropInBatches } from './batches';
import * as first from './first-node';
import { requireRestIntact } from './side-effects';

beforeEach(() => void vi.spyOn(storage, 'onStorageLeader').mockImplementation((_, work) => work({})));
afterEach(() => void vi.restoreAllMocks());

const chunk = (id: string, state = 'COMPLETE') => ({
  id,
  state,
  version: 1,
  path: `/db/${id}`,
  partition: id,
  replicas: [{ alias: 'd1', version: 1 }],
  tables: [],
});

test.each([
  ['drops them', 'done', ['a', 'b'], {}],
  ['accepts the drop but keeps them', 'DROP-NOT-GONE', ['a'], { keeps: true }],
  ['keeps refusing', 'DROP-PARTITIONS-BUSY', ['a'], { refusal: 'locked' }],
  ['keeps them in a transaction', 'DROP-PARTITIONS-BUSY', [], { state: 'CONSTRUCTING' }],
  ['has become a slave', 'DROP-ON-SLAVE', [], { role: 'slave' }],
  ['is moving a replica', 'DROP-REPLICAS-MOVING', [], { moving: ['a'] }],
])('if the server %s, a drop ends with %s after calls for %j', async (_, code, asked, server) => {
  const listed = new Set(['a', 'b']);
  const sent: string[] = [];
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  vi.spyOn(replicas, 'listChunks').mockImplementation(async (_session, ids) => {
    now += 3_600_000;
    return ids.filter((id) => listed.has(id)).map((id) => chunk(id, server.state));
  });
  vi.spyOn(drops, 'dropUnchanged').mockImplementation(async (_session, { chunks: [{ id }] }) => {
    sent.push(id);
    if (!server.keeps && !server.refusal) listed.delete(id);
    return server.refusal;
  });
  vi.spyOn(drops, 'chunksWithTasks').mockResolvedValue(new Set(server.moving));
  vi.spyOn(nodes, 'requireAllDataNodes').mockResolvedValue();
  vi.spyOn(replication, 'replicationRole').mockResolvedValue(server.role);
  vi.spyOn(sessions, 'onRestoreNode').mockImplementation((_id, _node, work) => work({}));
  vi.spyOn(notes, 'noteDropped').mockResolvedValue();
  const work = { ctx: atOnce(), storage: { dataNodes: [{ alias: 'd1' }] }, database: 'dfs://db' };
  const tables = [...listed].map((id, index) => ({ index, chunks: [chunk(id)] }));
  expect([await outcome(dropInBatches(work, tables)), sent]).toEqual([code, asked]);
});

const level = (...values: string[]) => ({ type: 'VALUE', size: values.length, partitionSchema: values });

test.each([
  ['only the chosen partition is gone', 'done', ['kept'], level('1', '2')],
  ['writers have added more', 'done', ['kept', 'new'], level('1', '2', '3')],
  ['another partition is gone', 'DROP-MORE-GONE', [], level('1', '2')],
  ['the scheme has shrunk', 'DROP-MORE-GONE', ['kept'], level('2')],
  ['the scheme has lost one value and gained another', 'DROP-MORE-GONE', ['kept'], level('2', '3')],
])('if %s, the check after a drop ends with %s', async (_, code, left, scheme) => {
  vi.spyOn(replicas, 'databaseChunks').mockResolvedValue(left.map((id) => chunk(id)));
  vi.spyOn(first, 'onFirstNode').mockResolvedValue([scheme]);
  const chunks = [chunk('chosen'), chunk('kept'), chunk('rolled-back', 'CONSTRUCTING')];
  const before = { database: 'dfs://db', scheme: [level('1', '2')], chunks };
  expect(await outcome(requireRestIntact({}, before, [{ chunks: [chunk('chosen')] }]))).toBe(code);
});

test('a cluster without data nodes is asked nothing', () => {
  vi.spyOn(sessions, 'onRestoreNode').mockResolvedValue(undefined);
  expect(() => first.onFirstNode({ dataNodes: [] }, vi.fn())).toThrow('without data nodes');
});
