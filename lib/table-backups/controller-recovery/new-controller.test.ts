import { beforeEach, expect, test, vi } from 'vitest';
import { checkpointMetadata } from '@/lib/operations/scaling/checkpoint';
import { collectChunks, compareTables } from './new-controller';

const { notes, restoreMetadata } = vi.hoisted(() => ({ notes: new Map(), restoreMetadata: vi.fn() }));
vi.mock('@/lib/runs/observations', () => ({
  observation: async (_run, name) => notes.get(name),
  saveObservation: async (_run, name, value) => notes.set(name, value),
}));
vi.mock('@/lib/cluster/installations/wait', () => ({
  deadlineOf: () => 900_000,
  poll: async (_ctx, _deadline, ask) => (await ask()) ?? ask(),
}));
vi.mock('@/lib/cluster/installations/sessions/controllers', () => ({
  onLeaderInRun: (_ctx, _id, _controllers, work) => work('leader'),
}));
vi.mock('@/lib/table-backups/restore/source', () => ({ onRestoreNode: (_id, node, work) => work(node) }));
vi.mock('@/lib/protocols/dolphindb/new-controllers', () => ({ restoreMetadata }));
vi.mock('@/lib/operations/scaling/checkpoint', () => ({ checkpointMetadata: vi.fn() }));
vi.mock('@/lib/protocols/dolphindb/database-tree', () => ({ databaseTree: async (node) => node.databases }));
vi.mock('@/lib/protocols/dolphindb/replicas', () => ({
  idsHeld: async (node) => node.chunks,
  idsListedOn: async (_session, alias) => (alias === 'd1' ? ['a'] : []),
}));
beforeEach(() => notes.clear());

test('metadata that appears after a call that came too early is not the collected one', async () => {
  restoreMetadata.mockResolvedValueOnce('early').mockResolvedValueOnce('there');
  await expect(collectChunks.apply({}, {})).rejects.toMatchObject({ code: 'RECOVERY-NOT-COLLECTED' });
  expect(restoreMetadata).toHaveBeenLastCalledWith('leader', 900_000);
});

test('metadata that appears after an interrupted call is the collected one', async () => {
  restoreMetadata
    .mockRejectedValueOnce(new Error('lost'))
    .mockResolvedValueOnce('early')
    .mockResolvedValueOnce('there');
  await expect(collectChunks.apply({}, {})).rejects.toThrow('lost');
  await expect(collectChunks.apply({}, {})).resolves.toBeUndefined();
  expect(checkpointMetadata).toHaveBeenCalledExactlyOnceWith({}, 'leader');
});

test('a surviving chunk that the controller lists nowhere fails the recovery', async () => {
  const dataNodes = [
    { alias: 'd1', chunks: ['a'] },
    { alias: 'd2', chunks: ['a', 'b'] },
  ];
  await expect(compareTables.apply({}, { collected: { dataNodes } })).rejects.toMatchObject({
    code: 'RECOVERY-CHUNKS-UNLISTED',
    detail: { seen: 'd2: b' },
  });
});

test('a table that Deck saw before and that is not back fails the recovery', async () => {
  const node = { databases: [{ path: 'dfs://db', tables: ['trades', 'new'] }] };
  await compareTables.apply({}, { node, tables: ['dfs://db/trades'] });
  await expect(
    compareTables.apply({}, { node, tables: ['dfs://db/trades', 'dfs://db/quotes'] }),
  ).rejects.toMatchObject({ code: 'RECOVERY-TABLES-MISSING', detail: { seen: 'dfs://db/quotes' } });
});
