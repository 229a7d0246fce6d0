import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { onLeaderOf } from '@/lib/cluster/installations/sessions/with-session';
import { typedPassword } from '@/lib/cluster/records/console-account';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { begin, review } from '@/lib/operations/operation';
import { db } from '@/lib/platform/db/client';
import { changeServerRight, createServerAccount } from '@/lib/protocols/dolphindb/accounts';
import { type ListedChunk, listChunks } from '@/lib/protocols/dolphindb/replicas';
import { resumeRun } from '@/lib/runs/resume';
import { scanTarget } from '@/lib/table-backups/offsite-storage/copies';
import { saveTarget } from '@/lib/table-backups/offsite-storage/targets';
import { findPoints } from '@/lib/table-backups/policies/find-points';
import { protectionOf } from '@/lib/table-backups/policies/state';
import { tableRestore } from '@/lib/table-backups/restore/operation';
import { readManifest } from '@/lib/table-backups/restore-points/files';
import { type Point, pointsOf } from '@/lib/table-backups/restore-points/store';
import { id as clusterId, withDeployed } from '@/lib/testing/configured';
import { appendRows, askNode, createTable } from '@/lib/testing/data';
import { anna, ended } from '@/lib/testing/runs/plans';
import { addresses, sandboxSpec } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { newPolicy } from '@/lib/testing/table-backups';
import { beginAccepting, logOf } from '@/lib/testing/world';
import { offsiteFetch } from '../offsite/fetch';
import { tableBackup } from './operation';

const ask = (script: string) => askNode(addresses[0], 8802, script);
const start = (policyId: string) => begin(tableBackup, { clusterId, policyId }, { accepted: [] }, anna);

async function succeeds(runId: string): Promise<void> {
  expect((await ended(runId)).status, await logOf(runId)).toBe('succeeded');
}

withDeployed(sandboxSpec({ controllers: 1, dataNodes: 3 }));

test('a short replica costs no database its backup, and a database without a good replica costs only its own', async () => {
  for (const database of ['dfs://bad', 'dfs://bad/short']) await createTable(database);
  const selection = [{ database: 'dfs://bad' }, { database: 'dfs://bad/short' }];
  const both = await newPolicy(clusterId, {
    name: 'both',
    selection,
    keepDaily: 1,
    keepWeekly: 0,
    keepMonthly: 0,
  });
  const damage = (prefix: string, faults: string[]) =>
    onLeaderOf(cluster, 10_000, async (session) => {
      const chunk = (await listChunks(session)).find(({ path }) => path.startsWith(prefix)) as ListedChunk;
      for (const [at, fault] of faults.entries())
        if (fault)
          await session.call('simulatorDamageReplica', [chunk.id, chunk.replicas[at]?.alias ?? '', fault]);
    });
  const cluster = await resolveCluster(clusterId);
  await appendRows('dfs://bad/short');
  await damage('/bad/short/1/', ['short']);
  await damage('/bad/short/2/', ['', 'short']);
  const first = await ended(await start(both));
  expect(first.error).toBeUndefined();
  const [complete] = (await pointsOf({ clusterId })) as [Point];
  expect(await logOf(first.id)).toContain('different numbers of rows');
  await db().restorePoint.update({ where: { id: complete.id }, data: { takenAt: new Date('2020-01-01') } });

  await damage('/bad/3/', ['corrupted', 'corrupted']);
  await onHost(0, `for d in ${complete.path}/../../work/*/bad/short/t; do : > $d/dolphindb.lock; done`);
  const runId = await start(both);
  const error = {
    code: 'TABLE-BACKUP-PARTIAL',
    seen: expect.stringContaining('dfs://bad: TABLE-BACKUP-NO-REPLICA'),
  };
  const partial = await ended(runId);
  expect(partial.error).toMatchObject(error);
  const leftOut = partial.stages.flatMap(({ steps }) => steps).filter(({ status }) => status === 'skipped');
  expect(leftOut.map((step) => step.error?.code)).toContain('STEP-LEFT-OUT');
  const [point, ...older] = (await pointsOf({ clusterId, policyId: both })) as [Point];
  expect([
    point.databases.map(({ path }) => path),
    point.databases[0]?.tables[0]?.rows,
    older.length,
  ]).toEqual([['dfs://bad/short'], 24, 1]);
  const manifest = await withHost(point.hostId, (conn) => readManifest(conn, point, { timeoutMs: 60_000 }));
  expect(manifest.leftOut).toMatchObject([{ path: 'dfs://bad' }]);
  expect(await onHost(0, `find ${point.path} -name '*.lock'`)).toBe('');
  await resumeRun({ runId, actor: anna });
  await ended(runId);
  const { policies } = await protectionOf(clusterId);
  expect(policies.find(({ policy }) => policy.id === both)?.backup).toMatchObject({ state: 'failed', error });
  await ask('dropDatabase("dfs://bad/short")\ndropDatabase("dfs://bad")');
});

test('a backup tells a table that was dropped and created again from one that has grown', async () => {
  const selection = [{ database: 'dfs://again' }, { database: 'dfs://grown' }];
  for (const { database } of selection) await createTable(database);
  const policyId = await newPolicy(clusterId, { name: 'again', selection, includeSettings: false });
  await succeeds(await start(policyId));
  await ask('dropDatabase("dfs://again")');
  await createTable('dfs://again');
  await appendRows('dfs://grown');
  for (let round = 0; round < 2; round++) await succeeds(await start(policyId));
  const points = await pointsOf({ clusterId, policyId });
  const replaced = [points[1]?.id, undefined];
  expect(points.map(({ databases }) => databases.map(({ tables }) => tables[0]?.since))).toEqual([
    replaced,
    replaced,
    [undefined, undefined],
  ]);
  for (const { database } of selection) await ask(`dropDatabase("${database}")`);
});

test('a restore point that an earlier release wrote is found on any host, and restores', async () => {
  const archive = readFileSync('e2e/compatibility/f2b796d-restore-point.tar.gz').toString('base64');
  await onHost(
    2,
    `mkdir -p /opt/dolphindb/old && echo ${archive} | base64 -d | tar -xzf - -C /opt/dolphindb/old`,
  );
  const { id: hostId } = await db().host.findFirstOrThrow({ where: { address: addresses[2] } });
  expect(await findPoints({ clusterId, hostId, directory: '/opt/dolphindb/old' }, anna)).toMatchObject({
    added: 1,
    unreadable: [],
  });
  await succeeds(
    await beginAccepting(tableRestore, { clusterId, pointId: '20261227T053026Z-c6929aab' }, anna),
  );
  const sum = (table: string) => ask(`exec sum(k * v) from loadTable("dfs://released", "${table}")`);
  expect([await sum('ticks'), await sum('codes')].map(Number)).toEqual([130, 23]);
  expect(Number(await ask('exec count(*) from loadTable("dfs://released", "empty")'))).toBe(0);
});

test('an off-site copy that an earlier release wrote is listed, fetched and restored', async () => {
  const archive = readFileSync('e2e/compatibility/f2b796d-offsite.tar.gz').toString('base64');
  await onHost(
    2,
    `mkdir -p /opt/dolphindb/vault && echo ${archive} | base64 -d | tar -xzf - -C /opt/dolphindb/vault`,
  );
  const { id: hostId } = await db().host.findFirstOrThrow({ where: { address: addresses[2] } });
  const location = { kind: 'host', hostId, directory: '/opt/dolphindb/vault' } as const;
  const targetId = await saveTarget({ name: 'old', location }, anna);
  expect(await scanTarget({ id: targetId }, anna)).toEqual({ found: 1, unreadable: [] });
  const copy = await db().offsiteCopy.findFirstOrThrow({ where: { targetId } });
  const source = { sourceClusterId: copy.clusterId, copyId: copy.id };
  const place = { clusterId, nodeAlias: 'datanode1', directory: '/opt/fetched-old' };
  onTestFinished(async () => void (await onHost(0, `rm -rf ${place.directory}`)));
  await succeeds(await beginAccepting(offsiteFetch, { ...source, ...place }, anna));
  const points = await pointsOf({ clusterId });
  const pointId = points.find(({ path }) => path.startsWith(place.directory))?.id ?? '';
  for (const [database, table] of [
    ['dfs://released', 'ticks'],
    ['dfs://released_ref', 'codes'],
  ]) {
    const newDatabase = `${database}_again`;
    await succeeds(await beginAccepting(tableRestore, { clusterId, pointId, database, newDatabase }, anna));
    // v is 1 to 20, and k cycles through 1 to 4.
    expect(Number(await ask(`exec sum(k * v) from loadTable("${newDatabase}", "${table}")`))).toBe(550);
    await ask(`dropDatabase("${newDatabase}")`);
  }
});

test('the review names the tables that Deck’s account may not read, although it is an administrator', async () => {
  await createTable('dfs://private');
  const policyId = await newPolicy(clusterId);
  const account = { name: 'deck', password: 'Deck-12345', groups: [], isAdmin: true };
  await onLeaderOf(await resolveCluster(clusterId), 10_000, async (session) => {
    await createServerAccount(session, account);
    await changeServerRight(session, 'grant', { name: 'deck', code: 16, object: 'dfs://released' });
  });
  const where = { id: clusterId };
  const select = { consoleUser: true, consolePasswordSealed: true, consoleAddresses: true };
  const before = await db().cluster.findUniqueOrThrow({ where, select });
  await db().cluster.update({
    where,
    data: { consoleUser: 'deck', ...typedPassword(clusterId, account.password, '*') },
  });
  const { findings } = await review(tableBackup, { clusterId, policyId }).finally(() =>
    db().cluster.update({ where, data: before }),
  );
  expect(findings.find(({ rule }) => rule === 'TABLE-BACKUP-PERMISSION')?.message.en).toContain(
    'tables: dfs://private/t.',
  );
});
