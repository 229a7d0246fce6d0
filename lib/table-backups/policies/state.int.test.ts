// @needs hosts=0
import { beforeEach, expect, test } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { policyInput } from '@/lib/testing/table-backups';
import { obstaclesOf } from './obstacles';
import { protectionOf } from './state';

const HOUR = 3_600_000;
let clusterId: string;
let now: number;

withDatabase();
beforeEach(async () => {
  await db().cluster.deleteMany();
  clusterId = await newCluster();
  now = Date.parse('2026-03-20T00:00Z');
  const databases = ['dfs://a', 'dfs://b'].map((path) => ({ path, tables: ['t'], since: now }));
  await db().knownDatabases.create({ data: { clusterId, databases, checkedAt: new Date(now) } });
});

async function policy(change = {}): Promise<string> {
  const data = {
    ...policyInput(change),
    timeZone: 'UTC',
    clusterId,
    createdBy: 'anna',
    scheduledSince: new Date(now),
  };
  return (await db().backupPolicy.create({ data })).id;
}

const point = (policyId: string, paths: string[]) =>
  db().restorePoint.create({
    data: {
      id: `p${now}`,
      clusterId,
      policyId,
      hostId: 'h',
      nodeAlias: 'n',
      path: '/p',
      serverVersion: '3.00.2',
      hasSettings: false,
      manifestSha256: '',
      sizeBytes: 1,
      newBytes: 1,
      takenAt: new Date(now),
      createdBy: 'anna',
      databases: paths.map((path) => ({
        path,
        whole: true,
        tables: [{ name: 't', rows: 1, partitions: 1, bytes: 1 }],
      })),
    },
  });

const verdicts = async () => (await protectionOf(clusterId, now)).databases.map(({ verdict }) => verdict);

test('a drill proves, or clears a failure of, only the databases that it restored', async () => {
  const policyId = await policy();
  const { id: restorePointId } = await point(policyId, ['dfs://a', 'dfs://b']);
  const drill = async (status: string, databases: string[], results: object[] = []) => {
    now += 1000;
    const data = { clusterId, policyId, restorePointId, status, databases, report: { results } };
    await db().restoreDrill.create({ data: { ...data, startedAt: new Date(now) } });
    return verdicts();
  };
  expect(await drill('passed', ['dfs://a'])).toEqual(['tested', 'backed-up']);
  expect((await protectionOf(clusterId, now)).points[0]?.drilled).toBe(false);
  await drill('failed', ['dfs://a', 'dfs://b', 'dfs://dropped'], [{ database: 'dfs://a' }]);
  expect(await drill('passed', ['dfs://other'])).toEqual(['drill-failed', 'drill-failed']);
  expect(await drill('passed', ['dfs://b'])).toEqual(['tested', 'tested']);
});

test('neither another cluster’s backup nor a drill of a replaced table counts', async () => {
  const policyId = await policy();
  const { id, databases } = await point(policyId, ['dfs://a', 'dfs://b']);
  await db().restoreDrill.create({
    data: { clusterId, restorePointId: id, status: 'passed', databases: ['dfs://a', 'dfs://b'] },
  });
  await db().restorePoint.update({ where: { id }, data: { policyId: null } });
  expect(await verdicts()).toEqual(['not-backed-up', 'not-backed-up']);
  await db().restorePoint.update({ where: { id }, data: { policyId } });
  now += HOUR;
  const next = await point(policyId, []);
  databases[0].tables[0].since = next.id;
  await db().restorePoint.update({ where: { id: next.id }, data: { databases } });
  expect(await verdicts()).toEqual(['backed-up', 'tested']);
});

test('a failed drill is not cleared by a drill of an older restore point', async () => {
  const policyId = await policy();
  await point(policyId, ['dfs://a', 'dfs://b']);
  for (const [status, restorePointId] of [
    ['failed', 'p2'],
    ['passed', 'p1'],
  ]) {
    now += 1000;
    const data = {
      clusterId,
      policyId,
      restorePointId,
      status,
      databases: ['dfs://a'],
      startedAt: new Date(now),
    };
    await db().restoreDrill.create({ data });
  }
  expect((await verdicts())[0]).toBe('drill-failed');
});

test('a policy cannot be relied on while the node with its newest restore point is gone', async () => {
  await point(await policy(), ['dfs://a', 'dfs://b']);
  const nodes = [
    { alias: policyInput().nodeAlias, role: 'datanode' },
    { alias: 'n', role: 'datanode' },
  ];
  const { policies, points } = await protectionOf(clusterId, now);
  await db().cluster.update({ where: { id: clusterId }, data: { spec: { nodes } } });
  const obstacles = (health: string) =>
    obstaclesOf(clusterId, [policies[0].policy], points, (alias) => (alias === 'n' ? health : 'running'));
  expect([(await obstacles('running')).size, (await obstacles('unreachable')).size]).toEqual([0, 1]);
});

test('a policy lists what it selects but the cluster lacks, once the databases are known', async () => {
  const selection = [{ database: 'dfs://a', tables: ['t', 'u'] }, { database: 'dfs://typo' }];
  await db().backupPolicy.update({ where: { id: await policy() }, data: { selection } });
  const missing = async () => (await protectionOf(clusterId, now)).policies[0]?.missing;
  expect(await missing()).toEqual(['dfs://a/u', 'dfs://typo']);
  await db().knownDatabases.deleteMany();
  expect(await missing()).toBeUndefined();
});

test('a backup that is dated in the future is no evidence, and delays no overdue backup', async () => {
  const policyId = await policy({ cron: '0 2 * * *' });
  now += 9000 * HOUR;
  await point(policyId, ['dfs://a', 'dfs://b']);
  now -= 9000 * HOUR;
  expect(await verdicts()).toEqual(['not-backed-up', 'not-backed-up']);
  now += 9 * HOUR;
  expect(await verdicts()).toEqual(['overdue', 'overdue']);
});

test('a database that is newer than the list is dropped only if a later list lacks it', async () => {
  now += HOUR;
  await point(await policy(), ['dfs://new']);
  expect((await verdicts())[2]).toBe('backed-up');
  await db().knownDatabases.updateMany({ data: { checkedAt: new Date(now + 1) } });
  expect((await verdicts())[2]).toBe('dropped');
});

test('each policy is judged against its own target, and the cluster’s own host is not off site', async () => {
  const credential = { create: { name: 'own', username: 'root', kind: 'password' } };
  await db().host.create({ data: { id: 'own', name: 'own', address: 'own', credential } });
  await db().clusterHost.create({ data: { clusterId, hostId: 'own', position: 0 } });
  const offsite = async () => (await protectionOf(clusterId, now)).databases[0]?.offsite;
  const backUp = async (name: string, isCopied: boolean) => {
    now += HOUR;
    const location = { kind: 'host', hostId: name, directory: '/vault' };
    await db().offsiteTarget.create({ data: { id: name, name, location } });
    const policyId = await policy({ name, offsiteTargetId: name });
    const { id: pointId, takenAt, databases } = await point(policyId, ['dfs://a']);
    const names = {
      policyName: '',
      sourceClusterId: '',
      sourceName: '',
      serverVersion: '',
      manifestSha256: '',
    };
    const copy = { ...names, targetId: name, policyId, pointId, takenAt, hasSettings: false, sizeBytes: 1 };
    if (isCopied) await db().offsiteCopy.create({ data: { ...copy, databases, checkedAt: takenAt } });
    return offsite();
  };
  expect([await backUp('own', true), (await verdicts())[0]]).toEqual(['same-host', 'offsite-behind']);
  expect(await backUp('far', true)).toBe('verified');
  now += HOUR;
  await point(await policy({ name: 'local' }), ['dfs://a']);
  expect(await offsite()).toBe('verified');
  expect([await backUp('broken', false), await backUp('sound', true)]).toEqual(['missing', 'missing']);
});
