import { afterEach, expect, test, vi } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import * as scratch from '@/lib/protocols/dolphindb/scratch-tables';
import * as work from '@/lib/table-backups/backup/work-state';
import * as select from '@/lib/table-backups/restore/select';
import { outcome } from '@/lib/testing/outcome';
import { checkEngine } from './engine-checks';
import * as procedure from './procedure';

afterEach(() => void vi.restoreAllMocks());

test.each([
  [{ chunks: [{ chunkId: 'x' }] }, 'done'],
  [{ chunks: [] }, 'REHEARSAL-CHUNKS'],
  [{ chunks: [], counted: [{ untold: { seen: 'no rows' } }] }, 'REHEARSAL-CHUNKS'],
  [{ chunks: [], counted: [{ untold: { seen: 'unknown function' } }] }, 'done'],
])('if the backup of a renamed table saw %j, its check ends with %s', async (final, code) => {
  vi.spyOn(procedure, 'backUp').mockResolvedValue({ id: 'p1', manifest: { databases: [] } });
  vi.spyOn(select, 'partitionsIn').mockReturnValue([{ chunkId: 'x' }]);
  vi.spyOn(work, 'readWorkState').mockResolvedValue({ final });
  const outcomes: string[] = [];
  const list = {
    place: { dir: '/scratch' },
    ask: vi.fn(),
    rows: vi.fn(),
    beside: vi.fn(),
    // Every other check passes without running.
    async check(name: string, run: () => Promise<unknown>) {
      if (name !== 'second-backup') return { value: { main: { database: 'dfs://live', name: 'main' } } };
      outcomes.push(await outcome(run()));
    },
  };
  await checkEngine(list, 'OLAP', { onBackedUp: vi.fn(), claimScheme: () => false });
  expect(outcomes).toEqual([code]);
});

test.each([
  [4, 'done'],
  [3, 'REHEARSAL-VALUES'],
])('if %i of four new rows can be read, the backup check ends with %s', async (count, code) => {
  for (const call of ['createByDay', 'appendRows', 'updateQty']) vi.spyOn(scratch, call).mockResolvedValue();
  vi.spyOn(scratch, 'readRows').mockResolvedValue(Array(count).fill('row'));
  vi.spyOn(procedure, 'backUp').mockResolvedValue({});
  const outcomes: string[] = [];
  const list = {
    database: (name: string) => `dfs://${name}`,
    arrange: (run) => run({}),
    check: async (_name, run) => void outcomes.push(await outcome(run())),
  };
  await checkEngine(list, 'OLAP', {});
  expect(outcomes).toEqual([code]);
});

test.each([
  ['rejected', () => Promise.reject(new AppError('RESTORE-SCHEME', { en: '', zh: '' })), 'done'],
  ['accepted', async () => {}, 'REHEARSAL-SCHEME'],
])('the scheme check when a restore into another scheme is %s', async (_, restore, code) => {
  vi.spyOn(procedure, 'restore').mockImplementation(restore);
  const outcomes: string[] = [];
  const list = {
    database: (name: string) => `dfs://${name}`,
    arrange: vi.fn(),
    hasFailed: () => true,
    check: async () => ({ value: { main: { database: 'dfs://live', name: 'main' } } }),
    beside: async (name, run) => name === 'scheme' && outcomes.push(await outcome(run())),
  };
  await checkEngine(list, 'OLAP', { onBackedUp: vi.fn(), claimScheme: () => true });
  expect(outcomes).toEqual([code]);
});
