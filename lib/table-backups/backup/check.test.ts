import { beforeEach, expect, test, vi } from 'vitest';
import { DdbError } from '@/lib/protocols/dolphindb/errors';
import { localContext } from '@/lib/testing/local-host';
import { nodeOf } from '@/lib/testing/operations/known';
import { checkDatabase } from './check';

const { backupList, badChunks, job, census, record, examineSoon } = vi.hoisted(() => ({
  backupList: vi.fn(),
  badChunks: vi.fn(),
  job: vi.fn(),
  census: vi.fn(),
  record: vi.fn(),
  examineSoon: vi.fn(),
}));
vi.mock('@/lib/protocols/dolphindb/table-backups', async (original) => ({
  ...(await original<object>()),
  backupList,
}));
vi.mock('@/lib/table-backups/restore-points/examine', () => ({ examineSoon }));
vi.mock('@/lib/table-backups/restore-points/node-job', () => ({
  NodeLink: class {
    ask = (question: (session: object) => unknown) => question({});
    checkBackup = async () => badChunks();
    close = vi.fn();
  },
}));
vi.mock('./copy', () => ({
  DatabaseCopy: class {
    job = job;
    finish: () => void;
    constructor(_ctx: unknown, _link: unknown, _args: unknown, state: object) {
      this.finish = () => Object.assign(state, { final: census() });
    }
  },
}));
vi.mock('./disk', () => ({
  onBackupHost: async () => '',
  writeOnBackupHost: (_ctx: unknown, _args: unknown, file: string, text: string) =>
    record(file, JSON.parse(text)),
}));
vi.mock('./stage-files', () => ({
  hasEmptyMetadata: async () => false,
  partsOf: () => 'part',
  removeLocks: vi.fn(),
  stageFiles: async () => ({ newBytes: 0, chunkBytes: new Map() }),
}));
vi.mock('./work-state', () => ({
  readWorkState: async () => ({ pointId: 'p1', copied: { t: { c1: 4 } } }),
  writeWorkState: vi.fn(),
}));

const chunk = { table: 't', chunkId: 'c1', chunkPath: '/d/1/t' };
const saved = (rows: number) => [{ ...chunk, rows }];
const live = (engine: string, rows?: number, partitionedBy = [{}]) => ({
  tables: [{ name: 't', engine, partitionedBy }],
  chunks: [{ ...chunk, dfsPath: chunk.chunkPath, rows }],
});
const args = { node: nodeOf('n1', 'datanode'), root: '/backups', pointId: 'p1', database: 'dfs://d' };
const check = (more = {}, ctx = localContext()) => checkDatabase.apply(ctx, { ...args, ...more });
const confirming = () => ({ ...localContext(), runWait: vi.fn() });
const verifiedRows = () =>
  record.mock.calls.flatMap(([, { database }]) => database?.tables[0].partitions[0].rows ?? []);

beforeEach(() => {
  vi.resetAllMocks();
  census.mockReturnValue(live('OLAP', 10));
  backupList.mockResolvedValue(saved(10));
  badChunks.mockReturnValue([]);
});

test.each([
  ['OLAP', '9 rows, expected 10', saved(9)],
  ['OLAP', '11 rows, expected 10', saved(11)],
  ['OLAP', 'missing', []],
  ['TSDB', 'missing', []],
])('a backup is rejected for a partition that differs twice (%s: %s)', async (engine, seen, listed) => {
  census.mockReturnValue(live(engine, 10));
  backupList.mockResolvedValue(listed);
  await expect(check()).rejects.toMatchObject({
    code: 'TABLE-BACKUP-INCOMPLETE',
    detail: { seen: `/d/1/t: ${seen}` },
  });
  expect(verifiedRows()).toEqual([]);
});

test.each([
  ['the rows are equal', live('OLAP', 10)],
  ['the cluster reported no count', live('OLAP')],
  ['TSDB has dropped duplicates', live('TSDB', 12)],
  ['PKEY has dropped duplicates', live('PKEY', 12)],
])('a backup passes at once if %s', async (_, cluster) => {
  census.mockReturnValue(cluster);
  await check();
  expect(verifiedRows()).toEqual([10]);
  expect(job).not.toHaveBeenCalled();
});

test.each([
  ['partition', [{}], '"t", ["/1"])'],
  ['dimension table', [], '"t")'],
])(
  'a missing %s is copied by force, and compared with the cluster as it is then',
  async (_, levels, what) => {
    census.mockReturnValueOnce(live('OLAP', 8, levels));
    backupList.mockResolvedValueOnce([]);
    await check();
    expect(job.mock.calls).toEqual([[expect.stringContaining(`"dfs://d", true, true, false, ${what}`)]]);
    expect(verifiedRows()).toEqual([10]);
  },
);

test('an administrator can keep a backup whose rows differ, unless the database can be left out', async () => {
  backupList.mockResolvedValue(saved(9));
  await expect(check({ databaseCount: 2 }, confirming())).rejects.toThrow('LEFT-OUT');
  expect(verifiedRows()).toEqual([]);
  await check({}, confirming());
  expect(verifiedRows()).toEqual([9]);
  expect(record.mock.lastCall?.[1].database.unverified).toBe('/d/1/t: 9 rows, expected 10');
});

test('a bad checksum cannot be confirmed, and earlier restore points are examined for it', async () => {
  badChunks.mockReturnValue([chunk]);
  await expect(check({}, confirming())).rejects.toThrow('TABLE-BACKUP-INCOMPLETE');
  expect(examineSoon).toHaveBeenCalledWith(expect.objectContaining({ dir: '/backups/points' }), ['c1']);
});

test.each([
  ['DDB-ERROR', 'Permission denied', 'DDB-ERROR'],
  ['DDB-CLOSED', 'Connection closed', 'DDB-CLOSED'],
  ['DDB-ERROR', 'No backup found', 'TABLE-BACKUP-INCOMPLETE'],
] as const)('a listing that fails with %s (%s) ends in %s', async (code, text, expected) => {
  backupList.mockRejectedValue(new DdbError(code, { en: text, zh: text }));
  await expect(check()).rejects.toMatchObject({ code: expected });
});

test('the working copy of another backup is not verified as this one', async () => {
  await expect(check({ pointId: 'p0' })).rejects.toThrow('TABLE-BACKUP-SUPERSEDED');
});

test('a database that was dropped meanwhile is not listed as backed up', async () => {
  census.mockReturnValue({ tables: [], chunks: [] });
  await check();
  expect(record.mock.calls).toEqual([['part.json', { database: null, newBytes: 0 }]]);
});

test('the manifest gets the version that a partition had before the final call', async () => {
  census.mockReturnValue(live('OLAP', 10));
  backupList.mockResolvedValue(saved(10));
  await check();
  expect(record.mock.lastCall?.[1].database.tables[0].partitions).toMatchObject([
    { chunkId: 'c1', version: 4 },
  ]);
});
