// @needs hosts=0

import { beforeEach, expect, test } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { deletePoint } from '@/lib/table-backups/backup/delete';
import { troubledTargets } from '@/lib/table-backups/restore-points/directories';
import { newPoint } from '@/lib/testing/restore-point-files';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { policyInput } from '@/lib/testing/table-backups';
import { protectionMetricsText } from './metrics';
import { offsiteStates } from './offsite';
import { pointRows } from './point-rows';
import { scrubRestorePoints } from './scrub';
import { protectionOf } from './state';
import { watchBackupDirectories } from './watch-directories';

const DAY = 86_400_000;
const PRESENT = 'witness\n0.';
const databases = [
  { path: 'dfs://a', whole: true, tables: [{ name: 't', rows: 1, partitions: 1, bytes: 1 }] },
];
let clusterId: string;

async function backUp(hostId: string, takenAt = new Date()) {
  const id = await newPoint(clusterId, 'p', takenAt);
  const data = { hostId, path: `/backup/p/points/${id}`, databases };
  return db().restorePoint.update({ where: { id }, data });
}

withDatabase();
beforeEach(async () => {
  for (const table of ['cluster', 'offsiteTarget', 'host', 'setting']) await db()[table].deleteMany();
  clusterId = await newCluster();
  for (const id of ['a', 'b']) {
    const credential = { create: { name: `${clusterId} ${id}`, username: 'root', kind: 'password' } };
    await db().host.create({ data: { id, name: id, address: id, credential } });
  }
  const live = [{ path: 'dfs://a', tables: ['t'], since: Date.now() }];
  await db().knownDatabases.create({ data: { clusterId, databases: live, checkedAt: new Date() } });
  await db().backupPolicy.create({ data: { ...policyInput({}), id: 'p', clusterId, createdBy: 'anna' } });
});

/** A host without an output does not respond. */
async function round(outputs: Record<string, string>): Promise<string[]> {
  for (const { hostId, read, unanswered } of await watchBackupDirectories({ id: clusterId }))
    await (hostId in outputs ? read(outputs[hostId]) : unanswered?.());
  const [{ verdict }] = (await protectionOf(clusterId)).databases;
  return [verdict, ...(await pointRows(clusterId)).map(({ condition }) => condition)];
}

test.each([
  ['lost host', {}],
  ['hung disk', { a: '' }],
])('a restore point on a %s protects nothing until it is back', async (_, outputs) => {
  await backUp('a');
  expect(await round(outputs)).toEqual(['unreachable', 'unreachable']);
  expect(await protectionMetricsText()).toMatch(/^deck_database_protected\S+ 0$/m);
  expect(await round({ a: PRESENT })).toEqual(['backed-up', 'verified']);
});

test('a new backup replaces one on a removed host, but does not inherit its drill', async () => {
  const { id: restorePointId } = await backUp('a', new Date(Date.now() - DAY));
  await db().restoreDrill.create({
    data: { clusterId, restorePointId, status: 'passed', databases: ['dfs://a'] },
  });
  await db().host.delete({ where: { id: 'a' } });
  expect(await round({})).toEqual(['unreachable', 'unreachable']);
  await backUp('b');
  expect(await round({ b: PRESENT })).toEqual(['backed-up', 'verified', 'unreachable']);
});

test('its verification still expires', async () => {
  await backUp('a', new Date(Date.now() - 31 * DAY));
  await round({});
  expect((await protectionOf(clusterId)).databases[0].expired).toBe(true);
});

test('an off-site copy follows its host, even after the policy has left the target', async () => {
  const { id: pointId, takenAt } = await backUp('a');
  await db().offsiteTarget.create({
    data: { id: 'v', name: 'v', location: { hostId: 'b', directory: '/v' } },
  });
  await db().backupPolicy.updateMany({ data: { offsiteTargetId: 'v' } });
  const names = {
    policyName: '',
    sourceClusterId: clusterId,
    sourceName: '',
    serverVersion: '',
    manifestSha256: '',
  };
  const copy = { targetId: 'v', policyId: 'p', pointId, takenAt, checkedAt: takenAt, databases };
  await db().offsiteCopy.create({ data: { ...names, ...copy, hasSettings: false, sizeBytes: 1 } });
  expect(await round({ a: PRESENT })).toEqual(['offsite-unreachable', 'verified']);
  expect(await offsiteStates(clusterId)).toMatchObject([{ condition: 'unreachable' }]);
  await db().backupPolicy.updateMany({ data: { offsiteTargetId: null } });
  await round({ a: PRESENT, b: PRESENT });
  expect((await troubledTargets()).size).toBe(0);
});

test('it can be deleted only once its host is removed, which does not make it damaged', async () => {
  const { id: pointId } = await backUp('a');
  const cluster = { id: clusterId, name: 'prod' };
  const review = async () =>
    deletePoint
      .validate({ cluster, facts: await deletePoint.gatherFacts(cluster, { pointId }) })
      .map(({ rule }) => rule);
  await round({});
  expect.soft(await review()).toEqual(['RESTORE-POINT-UNREACHABLE']);
  await db().host.delete({ where: { id: 'a' } });
  await scrubRestorePoints();
  expect(await round({})).toEqual(['unreachable', 'unreachable']);
  expect(await review()).toEqual(['RESTORE-POINT-NO-HOST', 'RESTORE-POINT-DELETE']);
});
