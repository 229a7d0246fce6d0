import { existsSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import * as flush from '@/lib/core/commands/flush';
import { AppError } from '@/lib/core/errors/errors';
import { isHazard } from '@/lib/core/findings/finding';
import * as tableRestore from '@/lib/protocols/dolphindb/table-restore';
import * as accepted from '@/lib/runs/accepted';
import { NodeLink } from '@/lib/table-backups/restore-points/node-job';
import { localContext } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { writePoint } from '@/lib/testing/restore-point-files';
import { nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import * as guard from './guard';
import * as movedTables from './moved-tables';
import { overwritePartitions } from './overwrite-partitions';
import { replacePartitions } from './partitions';
import * as savePartitions from './save-partitions';
import { dropRestoreTables, swapTables } from './swap-tables';
import * as tableState from './table-state';
import { requireRows } from './verify-rows';
import { fillWorkspace } from './workspace';

vi.mock('node:timers/promises', async (original) => ({ ...(await original()), setTimeout: async () => {} }));

const node = nodeArgs('dn1');
const database = 'dfs://a';
const target = { database, name: 't' };
const REVIEWED = { version: 'v1', rows: 5, isWritten: false, hasReplica: true };
const stateOf = (path: string, change = {}, silent: string[] = []) => ({
  partitions: new Map([[path, { ...REVIEWED, ...change }]]),
  unseen: { unknown: [], silent },
});

beforeEach(() => {
  vi.spyOn(NodeLink.prototype, 'ask').mockImplementation((work) => work({ open: true }));
  vi.spyOn(guard, 'requireUnreplicated').mockResolvedValue();
});
afterEach(() => vi.restoreAllMocks());

test.each([
  [{}, 'done', 1],
  [{ version: 'v2' }, 'RESTORE-TABLE-CHANGED', 0],
  [{ isWritten: true }, 'RESTORE-TABLE-CHANGED', 0],
])('dropping a kept table that differs from its review by %j ends with %s', async (change, code, drops) => {
  vi.spyOn(tableRestore, 'tableExists').mockResolvedValue(true);
  vi.spyOn(guard, 'certainState').mockResolvedValue(stateOf('', change));
  const drop = vi.spyOn(tableRestore, 'dropTable').mockResolvedValue();
  const tables = [{ database, name: 't_before_20200101_000000', reviewedState: 'v1' }];
  expect(await outcome(dropRestoreTables.apply(localContext(), { node, tables, strict: true }))).toBe(code);
  expect(drop).toHaveBeenCalledTimes(drops);
});

test.each([
  [['t', 'staging'], 'done', 1],
  [['t', 'replaced'], 'done', 0],
  [['t'], 'RESTORE-STAGING-MISSING', 0],
  [['replaced'], 'RESTORE-STAGING-MISSING', 0],
])('a swap that finds the tables %j ends with %s', async (names, code, renames) => {
  vi.spyOn(tableRestore, 'tableExists').mockImplementation(async (_, { name }) => names.includes(name));
  vi.spyOn(guard, 'certainState').mockResolvedValue(stateOf(''));
  vi.spyOn(movedTables, 'noteMovedTable').mockResolvedValue();
  const rename = vi.spyOn(tableRestore, 'renameTables').mockResolvedValue();
  const tables = [{ name: 't', staging: 'staging', replaced: 'replaced' }];
  expect(await outcome(swapTables.apply(localContext(), { node, target: database, tables }))).toBe(code);
  expect(rename).toHaveBeenCalledTimes(renames);
});

test('rows that a silent node may hold do not count as restored', () => {
  const verify = (rows: number) => () =>
    requireRows(target, 'exact', new Map([['/1', 5]]), stateOf('/1', { rows }, ['dn2']));
  expect(verify(4)).toThrow(expect.objectContaining({ code: 'RESTORE-NODE-SILENT' }));
  expect(verify(5)).not.toThrow();
});

describe('overwriting a partition', () => {
  /** The partition differs from its review by `before` ahead of each job, and by `during` while the job runs. */
  async function overwrite(
    before: object,
    during: object,
    { keys = [], table = {} } = {},
  ): Promise<[string, number]> {
    vi.spyOn(accepted, 'acceptedFor').mockResolvedValue(keys);
    let clock = 0;
    let jobs = 0;
    let saves = 0;
    const restored = new Set<string>();
    vi.spyOn(performance, 'now').mockImplementation(() => clock);
    vi.spyOn(savePartitions, 'checkCopies').mockResolvedValue();
    vi.spyOn(savePartitions, 'saveChanged').mockImplementation(async () => {
      if (++saves > 10) throw new AppError('ENDLESS', { en: '', zh: '' });
    });
    vi.spyOn(guard, 'certainState').mockResolvedValue(stateOf('/1', before));
    vi.spyOn(tableState, 'tableState').mockImplementation(async (_cluster, _table, levels) =>
      levels === 0 ? stateOf('', table) : stateOf('/1', during),
    );
    vi.spyOn(NodeLink.prototype, 'endJobs').mockResolvedValue();
    vi.spyOn(NodeLink.prototype, 'runJob').mockImplementation(async ({ beforeSubmit }, watch) => {
      await beforeSubmit();
      jobs++;
      clock += 60_000;
      await watch();
    });
    const ctx = localContext();
    const work = {
      ctx,
      link: new NodeLink(ctx, node),
      args: { target, database, table: 't', partitions: ['/1'], reviewedState: { '/1': 'v1' } },
      journal: {
        watched: 'v1',
        saved: new Map(),
        restored,
        add: async (entry) => restored.add(entry.restored),
      },
      table: { partitionedBy: ['id'], partitions: [{ path: '/1', rows: 5 }] },
      dir: '/copy',
      levels: 1,
      rule: 'exact',
    };
    return [await outcome(overwritePartitions(work)), jobs];
  }

  test('succeeds if nobody writes to it', async () => {
    expect(await overwrite({}, {})).toEqual(['done', 1]);
  });

  const keys = ['RESTORE-BEING-WRITTEN'];

  test.each([{ version: 'v2' }, { isWritten: true }])(
    'needs consent if the table shows %j',
    async (table) => {
      expect(await overwrite({}, {}, { table })).toEqual(['RESTORE-BEING-WRITTEN', 0]);
      expect(await overwrite({}, {}, { table, keys })).toEqual(['done', 1]);
    },
  );

  test('never begins while it keeps changing', async () => {
    expect(await overwrite({ version: 'v2' }, {})).toEqual(['RESTORE-BEING-WRITTEN', 0]);
    expect(await overwrite({ version: 'v2' }, {}, { keys })).toEqual(['RESTORE-WRITERS', 0]);
  });

  test('reports a write that the job overwrote', async () => {
    expect(await overwrite({}, { version: 'v2', rows: 6 })).toEqual(['RESTORE-WRITE-LOST', 1]);
  });
});

test.each([
  [{}, {}, []],
  [{}, { version: 'v2' }, ['RESTORE-BEING-WRITTEN']],
  [{ isWritten: true }, {}, ['RESTORE-BEING-WRITTEN']],
])(
  'a table that shows %j and then %j gives a review and a resume the hazards %j',
  async (first, then, rules) => {
    for (const check of [replacePartitions.preflight, replacePartitions.beforeResume]) {
      vi.spyOn(tableState, 'tableState')
        .mockResolvedValue(stateOf('', then))
        .mockResolvedValueOnce(stateOf('', first));
      const found = await check(localContext(), { target });
      expect(found.filter(isHazard).map(({ rule }) => rule)).toEqual(rules);
    }
  },
);

test('a copy that differs from its restore point is deleted', async () => {
  // Do not wait for other processes' writes to this disk.
  vi.spyOn(flush, 'flushAndEvict').mockReturnValue('true');
  const dir = dirForTest('deck-workspace-');
  const { pointId: id, manifestSha256 } = writePoint(`${dir}/point`, 1, { 'data/a': 'rows' });
  const point = { id, manifestSha256, hostId: node.hostId, path: `${dir}/point` };
  const args = { node: { ...node, dir }, workspace: `${dir}/copy`, point, part: {} };
  const damaging = { ...localContext(), progress: () => writeFileSync(`${dir}/copy/manifest.json`, '{}') };
  expect(await outcome(fillWorkspace(damaging, args))).toBe('RESTORE-COPY');
  expect(existsSync(args.workspace)).toBe(false);
  expect(await outcome(fillWorkspace(localContext(), args))).toBe('done');
});
