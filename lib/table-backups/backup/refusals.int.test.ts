// @needs hosts=0
import { existsSync } from 'node:fs';
import { afterEach, describe, expect, test, vi } from 'vitest';
import * as leader from '@/lib/cluster/installations/sessions/leader';
import * as records from '@/lib/cluster/records/resolve-cluster';
import { AppError } from '@/lib/core/errors/errors';
import * as snapshot from '@/lib/operations/replicas/health/snapshot';
import { db } from '@/lib/platform/db/client';
import * as replicas from '@/lib/protocols/dolphindb/replicas';
import * as tableBackups from '@/lib/protocols/dolphindb/table-backups';
import * as tables from '@/lib/protocols/dolphindb/tables';
import { pointDir } from '@/lib/table-backups/restore-points/layout';
import { NodeLink } from '@/lib/table-backups/restore-points/node-job';
import { caseOf } from '@/lib/testing/case';
import { put } from '@/lib/testing/local-cluster';
import { localContext } from '@/lib/testing/local-host';
import { knownCluster } from '@/lib/testing/operations/known';
import { outcome } from '@/lib/testing/outcome';
import { writePoint } from '@/lib/testing/restore-point-files';
import { demandsOf } from '@/lib/testing/review-demands';
import { storePointRow } from '@/lib/testing/rows';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import { takeCensus } from './census';
import { completePoint } from './complete-point';
import { deletePoint, deletePointAction } from './delete';
import { onBackupHost, requireSpace } from './disk';
import { backupFindings } from './findings';
import * as inventory from './inventory';
import { leftOutFile, orLeaveOut, requireComplete } from './left-out';
import { partsOf } from './stage-files';

withDatabase();
afterEach(() => vi.restoreAllMocks());

const node = nodeArgs('dn1');
const database = 'dfs://a';
const pointId = '20200101T000000Z-0000abcd';
const newTarget = () => ({ node, root: dirForTest('deck-points-'), pointId });
const { cluster, state } = caseOf(knownCluster(), {}, {});

const server = {
  version: '3.00.5',
  databases: [{ path: database, tables: [{ table: 't', rows: 5, bytes: 100, partitions: 1 }] }],
  tables: [],
  missing: [],
  unsupported: [],
  down: [],
  forbidden: { tables: [] },
};
const disk = { freeBytes: 210, reserveBytes: 10 };

test.each([
  ['nothing is wrong', {}, []],
  ['its node has left the cluster', { node: undefined }, ['TABLE-BACKUP-NO-NODE blocks']],
  ['its node does not respond', { server: undefined }, ['TABLE-BACKUP-NODE-DOWN blocks']],
  ['the server is too old', { server: { ...server, version: '2.00.7' } }, ['TABLE-BACKUP-VERSION blocks']],
  ['there are no tables', { server: { ...server, databases: [] } }, ['TABLE-BACKUP-EMPTY blocks']],
  ['it would use the disk’s reserve', { disk: { ...disk, freeBytes: 209 } }, ['TABLE-BACKUP-SPACE blocks']],
])('the review of a backup when %s', (_, change, demands) => {
  const facts = { policy: { nodeAlias: 'dn1', directory: '/backups' }, node, server, disk, previous: [] };
  expect(demandsOf(backupFindings(cluster, { ...facts, ...change }, state))).toEqual(demands);
});

describe('the list of chunks to back up', () => {
  const replica = { alias: 'dn1', version: 1 };
  const chunk = { id: 'c1', path: '/a/1/b2', state: 'COMPLETE', version: 1, replicas: [replica] };

  /** The leader lists `first` once, and a sound chunk afterwards. Each look at the clock takes `tickMs`. */
  function census({ indexes = [['b2', 't']], first = chunk, online = true, tickMs = 0 }) {
    let ticks = 0;
    vi.spyOn(performance, 'now').mockImplementation(() => ticks++ * tickMs);
    vi.spyOn(records, 'resolveCluster').mockResolvedValue(cluster);
    vi.spyOn(snapshot, 'onStorageLeader').mockImplementation((_, work) => work({}));
    vi.spyOn(leader, 'listedOrAsked').mockResolvedValue([{ alias: 'dn1', online }]);
    vi.spyOn(replicas, 'databaseChunks').mockResolvedValueOnce([first]).mockResolvedValue([chunk]);
    vi.spyOn(tableBackups, 'physicalIndexes').mockResolvedValue(new Map(indexes));
    vi.spyOn(tables, 'countRows').mockResolvedValue(5);
    const tablet = { chunkId: 'c1', dfsPath: chunk.path, table: 't', version: 1, rows: 5 };
    vi.spyOn(inventory, 'onEveryDataNode').mockResolvedValue([[tablet]]);
    const selected = { tables: [{ name: 't', engine: 'OLAP' }], databases: [database] };
    return takeCensus(localContext(), { ask: (work) => work({}) }, { node, database }, selected);
  }

  test('needs no row counts if every reply is readable', async () => {
    const { chunks, counted } = await census({});
    expect([chunks.length, counted]).toEqual([1, undefined]);
  });

  test('falls back on row counts, and says why, if no table has a physical index', async () => {
    expect((await census({ indexes: [] })).counted).toMatchObject({
      untold: { seen: 'no table has a physicalIndex' },
      rows: { t: 5 },
    });
  });

  test.each([
    [
      'is corrupted, without a long wait',
      { first: { ...chunk, replicas: [{ ...replica, corrupted: true }] }, tickMs: 4000 },
    ],
    ['stays offline', { online: false, tickMs: 200_000 }],
  ])('is refused if the only replica %s', async (_, fault) => {
    expect(await outcome(census(fault))).toBe('TABLE-BACKUP-NO-REPLICA');
  });
});

test.each([
  [450, 'done'],
  [451, 'TABLE-BACKUP-SPACE'],
])('writing %i bytes to a disk with 500 free and a reserve of 50 ends with %s', async (bytes, code) => {
  const ctx = localContext();
  ctx.conn.exec = async () => ({ stdout: '7 1 1000 500 500 0 0\n' });
  expect(await outcome(requireSpace(ctx, newTarget(), bytes))).toBe(code);
});

test.each([
  ['cp: No space left on device', 'TABLE-BACKUP-SPACE'],
  ['cp: Input/output error', 'SSH-COMMAND'],
])('a command on the backup host that fails with “%s” ends with %s', async (seen, code) => {
  const ctx = localContext();
  ctx.conn.exec = () => Promise.reject(new AppError('SSH-COMMAND', { en: '', zh: '', seen }));
  expect(await outcome(onBackupHost(ctx, newTarget(), 'copy', 'true'))).toBe(code);
});

test.each([
  ['dfs://b', 'done', 1],
  [database, 'STEP-LEFT-OUT', 0],
])('after %s was left out, a step for dfs://a ends with %s', async (failed, code, calls) => {
  const args = { ...newTarget(), database, databaseCount: 2 };
  put(leftOutFile(args, failed), '{}');
  const work = vi.fn();
  expect(await outcome(orLeaveOut(localContext(), args, work))).toBe(code);
  expect(work).toHaveBeenCalledTimes(calls);
});

test.each([
  [undefined, 'done'],
  [[{ path: 'dfs://b', code: 'DDB-ERROR', seen: '' }], 'TABLE-BACKUP-PARTIAL'],
])('a backup that left out %j ends with %s', async (leftOut, code) => {
  const args = newTarget();
  const { dir, manifest } = writePoint(pointDir(args.root, pointId), 1, { 'data/a/1': 'rows' });
  put(`${dir}/manifest.json`, JSON.stringify({ ...manifest, leftOut }));
  expect(await outcome(requireComplete.apply(localContext(), args))).toBe(code);
});

test('a backup that has lost the record of one database makes no restore point', async () => {
  const args = { ...newTarget(), databases: [database, 'dfs://b'] };
  put(`${partsOf(args, database)}.json`, JSON.stringify({ database: { path: database }, newBytes: 0 }));
  vi.spyOn(NodeLink.prototype, 'ask').mockResolvedValue('3.00.5');
  expect(await outcome(completePoint(localContext(), args))).toBe('TABLE-BACKUP-SUPERSEDED');
  expect(existsSync(pointDir(args.root, pointId))).toBe(false);
});

test.each([
  [false, ['RESTORE-POINT-DELETE word']],
  [true, ['RESTORE-POINT-IN-USE blocks']],
])('the review of deleting a restore point (in use: %s) has %j', (inUse, demands) => {
  const it = caseOf(knownCluster(), { pointId }, { point: {}, hostKnown: true, inUse });
  expect(demandsOf(deletePoint.validate(it))).toEqual(demands);
});

test('a recorded path that is not a restore point’s directory is not deleted', async () => {
  const clusterId = await newCluster();
  const login = await db().credential.create({ data: { name: 'unused', username: 'ddb', kind: 'password' } });
  const host = await db().host.create({ data: { name: 'h1', address: '127.0.0.1', credentialId: login.id } });
  const path = `${dirForTest('deck-points-')}/others/${pointId}`;
  put(`${path}/manifest.json`, '{}');
  await storePointRow(clusterId, pointId, { path, hostId: host.id });
  const deleting = deletePointAction.apply({ ...localContext(), clusterId }, { pointId, path });
  await expect(deleting).rejects.toThrow('not a restore point');
  expect(existsSync(`${path}/manifest.json`)).toBe(true);
  expect(await db().restorePoint.findUnique({ where: { id: pointId } })).toMatchObject({
    status: 'verified',
  });
});
