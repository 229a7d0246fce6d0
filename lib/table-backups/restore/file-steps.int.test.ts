// @needs hosts=0
import { existsSync, mkdirSync } from 'node:fs';
import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { pathsOf } from '@/lib/cluster/installations/paths';
import * as controllers from '@/lib/cluster/installations/sessions/controllers';
import * as login from '@/lib/cluster/installations/sessions/login-session';
import * as sessions from '@/lib/cluster/installations/sessions/with-session';
import * as account from '@/lib/cluster/records/console-account';
import { dataHoldersOf } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import * as flush from '@/lib/core/commands/flush';
import { AppError } from '@/lib/core/errors/errors';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import * as checkHosts from '@/lib/inventory/hosts/check-hosts';
import * as snapshot from '@/lib/operations/replicas/health/snapshot';
import * as unseen from '@/lib/operations/replicas/health/unseen-nodes';
import { db } from '@/lib/platform/db/client';
import * as databaseTree from '@/lib/protocols/dolphindb/database-tree';
import * as newControllers from '@/lib/protocols/dolphindb/new-controllers';
import * as tableRestore from '@/lib/protocols/dolphindb/table-restore';
import { PreviewHosts } from '@/lib/runs/preview-hosts';
import * as examine from '@/lib/table-backups/restore-points/examine';
import { NodeLink } from '@/lib/table-backups/restore-points/node-job';
import { hosts } from '@/lib/testing/hosts';
import { localContext, localHost } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { writePoint } from '@/lib/testing/restore-point-files';
import { storeCluster, storePointRow } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import { restoreUsers } from './accounts';
import { drillOneDatabase } from './drill-database';
import { stagePartitions } from './partitions';
import { gatherSource } from './source';
import { copyRestorePoint } from './workspace';

withDatabase();

const database = 'dfs://a';
let clusterId: string;
let hostIds: string[];
const context = () => ({ ...localContext(), clusterId });
const reportFree = (diskFreeSpace: number) =>
  vi
    .spyOn(snapshot, 'onStorageLeader')
    .mockResolvedValue([{ alias: 'dn1', role: 'datanode', online: true, diskCapacity: 1000, diskFreeSpace }]);

function newArgs() {
  const dir = dirForTest('deck-restore-steps-');
  const path = `${dir}/point`;
  const { pointId: id, manifestSha256 } = writePoint(path, 1, { 'settings.bin': 'users' }, 'p1', [database]);
  const node = { ...nodeArgs('dn1'), dir };
  return {
    node,
    workspace: `${dir}/copy`,
    point: { id, manifestSha256, hostId: node.hostId, path },
    database,
    part: {},
  };
}

beforeAll(async () => {
  ({ clusterId, hostIds } = await storeCluster(defaultHaSpec(hosts(3))));
});
beforeEach(() => {
  // Do not wait for other processes' writes to this disk.
  vi.spyOn(flush, 'flushAndEvict').mockReturnValue('true');
  vi.spyOn(NodeLink.prototype, 'ask').mockImplementation((work) => work({ open: true }));
  vi.spyOn(NodeLink.prototype, 'endJobs').mockResolvedValue();
  vi.spyOn(checkHosts, 'withHost').mockImplementation((_, work) => work(localHost()));
  reportFree(50);
});
afterEach(() => vi.restoreAllMocks());

test.each([
  ['all disks have room', 50, undefined, 'done'],
  ['a data node’s disk is below its reserve', 49, undefined, 'RESTORE-NODE-DISK'],
  ['the temporary directory fills up', 50, 'cp: error writing: No space left on device', 'RESTORE-DISK-FULL'],
])('copying a restore point when %s', async (_, free, seen, code) => {
  reportFree(free);
  const args = newArgs();
  const ctx = context();
  const { exec } = ctx.conn;
  ctx.conn.exec = (command, options) =>
    seen && command.includes('cp --parents')
      ? Promise.reject(new AppError('SSH-COMMAND', { en: '', zh: '', seen }))
      : exec(command, options);
  expect(await outcome(copyRestorePoint.apply(ctx, args))).toBe(code);
  expect(existsSync(args.workspace)).toBe(code === 'done');
});

test.each([
  ['dfs://b', 'the manifest has no database dfs://b'],
  [database, 'the manifest has no table t'],
])('partitions of %s/t are not restored, because %s', async (from, message) => {
  const args = newArgs();
  const work = { ...args, workspace: args.point.path, database: from, table: 't' };
  await expect(stagePartitions.apply(context(), work)).rejects.toThrow(message);
  expect(NodeLink.prototype.endJobs).not.toHaveBeenCalled();
});

test.each([
  [[], 'done', 'passed'],
  [[{ chunkPath: 'dfs://a/1/t' }], 'RESTORE-POINT-DAMAGED', 'failed'],
])('a drill in which the server finds the bad chunks %j ends with %s', async (bad, code, status) => {
  vi.spyOn(NodeLink.prototype, 'checkBackup').mockResolvedValue(bad);
  vi.spyOn(controllers, 'onLeaderInRun').mockResolvedValue([]);
  vi.spyOn(databaseTree, 'databaseTree').mockResolvedValue([]);
  const report = vi.spyOn(examine, 'reportDamage').mockResolvedValue();
  const { id } = await db().restoreDrill.create({
    data: { clusterId, databases: [database], report: { results: [] } },
  });
  const args = { ...newArgs(), drillId: id, scratch: 'dfs://deck_drill_0000abcd_1' };
  expect(await outcome(drillOneDatabase.apply(context(), args))).toBe(code);
  expect(await db().restoreDrill.findUnique({ where: { id } })).toMatchObject({ status });
  expect(report).toHaveBeenCalledTimes(bad.length);
  expect(existsSync(args.workspace)).toBe(false);
});

test.each([
  ['c1', undefined, 1],
  ['stranger', 'the leader elsewhere:2 is not a controller of this cluster', 0],
])('restoring users when the leader is %s', async (alias, message, calls) => {
  const { node, point } = newArgs();
  const controller = { ...nodeArgs('c1', 'controller'), dir: node.dir };
  mkdirSync(pathsOf(controller).data, { recursive: true });
  const site = { alias, host: 'elsewhere', port: 2 };
  vi.spyOn(controllers, 'onLeaderInRun').mockImplementation((_ctx, _id, _all, work) => work({}, site));
  vi.spyOn(newControllers, 'userList').mockResolvedValue([]);
  const add = vi.spyOn(tableRestore, 'addSettings').mockResolvedValue();
  const args = { node, workspace: point.path, controllers: [controller] };
  expect(await restoreUsers.apply(context(), args).catch((error) => error.message)).toBe(message);
  expect(add).toHaveBeenCalledTimes(calls);
});

test.each([
  ['is in order', {}, 'done'],
  ['is being deleted', { row: { status: 'deleting' } }, 'NOT-FOUND'],
  ['belongs to another cluster', { input: { sourceClusterId: 'other' } }, 'NOT-FOUND'],
  ['is on a removed host', { row: { hostId: 'removed' } }, 'RESTORE-HOST-REMOVED'],
  ['is to be read by an unknown node', { input: { nodeAlias: 'dn9' } }, 'RESTORE-NO-NODE'],
  ['has no running node to read it', { isDown: true }, 'RESTORE-NO-NODE'],
])('choosing a restore point that %s', async (_, { row, input, isDown }, code) => {
  const cluster = await resolveCluster(clusterId);
  const silent = isDown ? dataHoldersOf(cluster).map(({ alias }) => alias) : [];
  vi.spyOn(account, 'consoleAccount').mockResolvedValue({ user: 'admin' });
  vi.spyOn(PreviewHosts.prototype, 'get').mockResolvedValue(localHost());
  vi.spyOn(unseen, 'unseenNodes').mockResolvedValue({ unknown: [], silent });
  vi.spyOn(sessions, 'onLeaderOf').mockResolvedValue({ perf: [] });
  vi.spyOn(login, 'onNode').mockResolvedValue({ number: '3.00.5' });
  const { point, workspace } = newArgs();
  await db().restorePoint.deleteMany();
  await storePointRow(clusterId, point.id, { ...point, hostId: hostIds[0], ...row });
  const chosen = { clusterId, pointId: point.id, directory: workspace, ...input };
  expect(await outcome(gatherSource(cluster, chosen))).toBe(code);
});
