import { existsSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import * as controllers from '@/lib/cluster/installations/sessions/controllers';
import * as login from '@/lib/cluster/installations/sessions/login-session';
import * as account from '@/lib/cluster/records/console-account';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { db } from '@/lib/platform/db/client';
import * as newControllers from '@/lib/protocols/dolphindb/new-controllers';
import * as serverJobs from '@/lib/protocols/dolphindb/server-jobs';
import { pointDir, SETTINGS_FILE } from '@/lib/table-backups/restore-points/layout';
import { NodeLink } from '@/lib/table-backups/restore-points/node-job';
import { hosts } from '@/lib/testing/hosts';
import { put } from '@/lib/testing/local-cluster';
import { localContext } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { newPoint } from '@/lib/testing/restore-point-files';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { ledArgs, nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import { stagingDir } from './args';
import * as census from './census';
import * as chunkCensus from './chunk-census';
import { completePoint } from './complete-point';
import { DatabaseCopy } from './copy';
import * as definition from './definition';
import { deletePointAction } from './delete';
import * as inventory from './inventory';
import { prepareBackup } from './prepare';
import { saveSettings } from './settings';
import { partsOf } from './stage-files';
import * as workState from './work-state';

withDatabase();
afterEach(() => vi.restoreAllMocks());

const node = nodeArgs('dn1');
const database = 'dfs://a';
const newTarget = () => ({ node, root: dirForTest('deck-points-'), pointId: '20200101T000000Z-0000abcd' });

test('a restore point that was pinned after the review is not deleted', async () => {
  const { clusterId, hostIds } = await storeCluster(defaultHaSpec(hosts(3)));
  const pointId = await newPoint(clusterId, null, new Date(0));
  const path = pointDir(dirForTest('deck-points-'), pointId);
  put(`${path}/manifest.json`, '{}');
  const where = { id: pointId };
  await db().restorePoint.update({ where, data: { path, hostId: hostIds[0], pinned: true } });
  const ended = await outcome(deletePointAction.apply({ ...localContext(), clusterId }, { pointId, path }));
  expect([ended, existsSync(`${path}/manifest.json`)]).toEqual(['RESTORE-POINT-PINNED', true]);
  expect(await db().restorePoint.findUnique({ where })).toMatchObject({ status: 'verified' });
});

test('a backup does not begin on a file system without hard links', async () => {
  const target = newTarget();
  const args = { ...target, node: { ...node, dir: target.root }, databases: [database] };
  const ctx = localContext();
  const { exec } = ctx.conn;
  expect(await outcome(prepareBackup.apply(ctx, args))).toBe('done');
  ctx.conn.exec = (command, options) => exec(`ln() { return 1; }\n${command}`, options);
  expect(await outcome(prepareBackup.apply(ctx, args))).toBe('TABLE-BACKUP-NO-LINKS');
});

test('a backup whose tables were all dropped makes no restore point', async () => {
  const args = { ...newTarget(), databases: [database] };
  put(`${partsOf(args, database)}.json`, '{"newBytes":0}');
  expect(await outcome(completePoint(localContext(), args))).toBe('TABLE-BACKUP-DROPPED');
  expect(existsSync(pointDir(args.root, args.pointId))).toBe(false);
});

test.each([
  [2, 'done', 1],
  [3, 'TABLE-BACKUP-CHANGING', 0],
])('a backup whose tables change during %i final calls ends with %s', async (changes, code, records) => {
  let calls = 0;
  vi.spyOn(NodeLink.prototype, 'runJob').mockImplementation(async () => void calls++);
  vi.spyOn(inventory, 'liveTables').mockImplementation(async () => ({
    whole: true,
    tables: [{ name: 't', columns: Math.min(calls, changes) }],
  }));
  vi.spyOn(inventory, 'flushCaches').mockResolvedValue();
  vi.spyOn(census, 'takeCensus').mockResolvedValue({ uneven: [] });
  vi.spyOn(chunkCensus, 'toCopy').mockReturnValue([]);
  vi.spyOn(chunkCensus, 'expectedChunks').mockReturnValue([]);
  vi.spyOn(definition, 'definitionOf').mockResolvedValue(undefined);
  const record = vi.spyOn(workState, 'writeWorkState').mockResolvedValue();
  const ctx = localContext();
  const copy = new DatabaseCopy(ctx, new NodeLink(ctx, node), { ...newTarget(), database }, { copied: {} });
  expect(await outcome(copy.finish())).toBe(code);
  expect(record).toHaveBeenCalledTimes(records);
});

test.each([
  ['users', 'done'],
  ['', 'TABLE-BACKUP-SETTINGS'],
  [undefined, 'TABLE-BACKUP-SETTINGS'],
])('a backup of users for which the leader writes %j ends with %s', async (content, code) => {
  const args = { ...newTarget(), controllers: ledArgs().controllers };
  const call = async (name: string) => ({ form: 'scalar', value: name === 'getHomeDir' ? args.root : 'c1' });
  vi.spyOn(controllers, 'onLeaderInRun').mockImplementation((_ctx, _id, _all, work) => work({ call }, {}));
  vi.spyOn(newControllers, 'backupSettings').mockImplementation(async (_, file) => {
    if (content !== undefined) put(file, content);
  });
  expect(await outcome(saveSettings.apply(localContext(), args))).toBe(code);
  expect(existsSync(`${stagingDir(args)}/${SETTINGS_FILE}`)).toBe(code === 'done');
});

test.each([
  ['succeeds', { ended: true, error: '' }, 'done', 1],
  ['ends with an error', { ended: true, error: 'Cannot open the file' }, 'SERVER-JOB-FAILED', 1],
  ['keeps disappearing', undefined, 'SERVER-JOB-FAILED', 4],
])('a server job that %s', async (_, state, code, submissions) => {
  vi.spyOn(account, 'consoleAccount').mockResolvedValue({});
  vi.spyOn(login, 'openSignedIn').mockResolvedValue({ open: true });
  vi.spyOn(serverJobs, 'jobsOn').mockResolvedValue([]);
  vi.spyOn(serverJobs, 'jobState').mockResolvedValue(state);
  vi.spyOn(serverJobs, 'jobResult').mockResolvedValue(undefined);
  const submit = vi.spyOn(serverJobs, 'submitJob').mockResolvedValue('job1');
  const job = { call: 'backup()', resource: '/backups' };
  expect(await outcome(new NodeLink(localContext(), node).runJob(job))).toBe(code);
  expect(submit).toHaveBeenCalledTimes(submissions);
});
