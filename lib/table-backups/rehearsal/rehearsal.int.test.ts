// @needs hosts=1

import { beforeAll, expect, test } from 'vitest';
import { checkCompatibility, storedRehearsal, updateRehearsal } from '@/lib/cluster/compatibility/check';
import { reportFile } from '@/lib/cluster/compatibility/download';
import { forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { review } from '@/lib/operations/operation';
import { db } from '@/lib/platform/db/client';
import { databaseTree } from '@/lib/protocols/dolphindb/database-tree';
import { createByDay } from '@/lib/protocols/dolphindb/scratch-tables';
import { tableBackup } from '@/lib/table-backups/backup/operation';
import { refreshDatabases } from '@/lib/table-backups/policies/known-databases';
import { savePolicy } from '@/lib/table-backups/policies/policies';
import { protectionOf } from '@/lib/table-backups/policies/state';
import { tableRestore } from '@/lib/table-backups/restore/operation';
import { scratchDatabase } from '@/lib/table-backups/restore-points/selection';
import { pointsOf } from '@/lib/table-backups/restore-points/store';
import { askNode, withNode } from '@/lib/testing/data';
import { failedChecks, setDoubts } from '@/lib/testing/rehearsal';
import { anna, ended, states } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { policyInput } from '@/lib/testing/table-backups';
import { beginAccepting, deployCluster, logOf, withWorld } from '@/lib/testing/world';
import { removeLeftScratch } from './clean-up';
import { rehearse } from './operation';

const DB = 'dfs://shop';
/** As an unfinished restore leaves it. */
const STAGED = 't_restoring_0123abcd';
let clusterId: string;
let policyId: string;

const ask = (script: string) => askNode(addresses[0], 8802, script);
const leaveStaged = () =>
  ask(`database("${DB}").createPartitionedTable(table(1..3 as k), "${STAGED}", "k", sortColumns=["k"])`);
const restoreInput = async (more = {}) => {
  const [point] = await pointsOf({ clusterId });
  return { clusterId, pointId: point?.id ?? '', database: DB, ...more };
};
const blockers = async (more = {}) =>
  (await review(tableRestore, await restoreInput(more))).findings.filter(forbids).map(({ rule }) => rule);
const firstStage = async () => (await review(tableBackup, { clusterId, policyId })).stages[0]?.key;

async function verdicts(): Promise<string[]> {
  await refreshDatabases(clusterId);
  return (await protectionOf(clusterId)).databases.map(({ path, verdict }) => `${path} ${verdict}`);
}

async function backUp(): Promise<void> {
  const runId = await beginAccepting(tableBackup, { clusterId, policyId }, anna);
  const run = await ended(runId);
  expect([run.status, states(run).rehearse], await logOf(runId)).toEqual(['succeeded', 'succeeded']);
}

async function expectNoScratch(): Promise<void> {
  const tree = await withNode(8802, (session) => databaseTree(session));
  expect(tree).toMatchObject([{ path: DB, tables: ['t', STAGED] }]);
  expect(await onHost(0, 'find /opt -name "deck-rehearsal-*"')).toBe('');
}

withWorld();
beforeAll(async () => {
  const spec = defaultHaSpec([{ name: 'P1', address: addresses[0] ?? '' }], { computeNodesPerHost: 0 });
  clusterId = await deployCluster('main', '/opt/dolphindb', spec);
  await ask(`db = database("${DB}", VALUE, 1..3, engine="TSDB")
t = table(1..3 as k, 1..3 as v)
db.createPartitionedTable(t, "t", "k", sortColumns=["k"]).append!(t)`);
  await leaveStaged();
  policyId = await savePolicy({ clusterId }, policyInput({ includeSettings: false }), anna);
});

test('the first backup rehearses, and a failure disables only the restores that it affects', async () => {
  await setDoubts(['hidesScheme']);
  await backUp();
  expect(await failedChecks(clusterId)).toEqual(['scheme TSDB']);
  expect(await pointsOf({ clusterId })).toHaveLength(1);
  expect(await verdicts()).toEqual([`${DB} rehearsal-failed`]);
  expect(await blockers()).toEqual(['REHEARSAL-FAILED']);
  expect(await blockers({ newDatabase: 'dfs://copy' })).toEqual([]);
  await checkCompatibility(clusterId);
  expect(await reportFile(clusterId)).toContain('REHEARSAL-SCHEME');
  expect(await firstStage()).not.toBe('rehearse');
  await expectNoScratch();
});

test('a rehearsal that passes enables them again', async () => {
  await setDoubts([]);
  const runId = await beginAccepting(rehearse, { clusterId }, anna);
  expect((await ended(runId)).status, await logOf(runId)).toBe('succeeded');
  const checks = (await storedRehearsal(clusterId))?.result?.checks ?? [];
  expect(checks.map(({ engine, state }) => `${engine} ${state}`)).toEqual([
    ...Array(8).fill('TSDB passed'),
    'OLAP passed',
  ]);
  expect([await blockers(), await verdicts()]).toEqual([[], [`${DB} backed-up`]]);
  await expectNoScratch();
});

test('an engine is rehearsed when it comes into use, and the other results stay', async () => {
  const database = 'dfs://later';
  await withNode(8802, (session) =>
    createByDay(session, database, { engine: 'OLAP', buckets: 2, tables: ['t'] }),
  );
  await setDoubts(['missesUpdates']);
  await backUp();
  const { engines, checks = [] } = (await storedRehearsal(clusterId))?.result ?? {};
  expect([engines, checks.length]).toEqual([['TSDB', 'OLAP'], 16]);
  expect(await failedChecks(clusterId)).toEqual(['added-column OLAP', 'values OLAP']);
  expect(await firstStage()).not.toBe('rehearse');
  expect(await blockers({ database })).toEqual(['REHEARSAL-FAILED']);
  await ask(`dropDatabase("${database}")`);
  const runId = await beginAccepting(tableRestore, await restoreInput({ database }), anna);
  expect((await ended(runId)).status, await logOf(runId)).toBe('succeeded');
  await ask(`dropDatabase("${database}")`);
  await leaveStaged();
  await db().restorePoint.delete({ where: { id: (await restoreInput()).pointId } });
});

test('after an upgrade it is due again, and a full disk is neither a pass nor a failure', async () => {
  await updateRehearsal(clusterId, {
    result: { at: new Date().toISOString(), version: '2.00.10', checks: [] },
  });
  await setDoubts([], 1, { full: { restore: 0 } });
  await backUp();
  expect(await storedRehearsal(clusterId)).toMatchObject({ result: { version: '2.00.10' }, incomplete: {} });
  expect([await verdicts(), await firstStage()]).toEqual([[`${DB} not-rehearsed`], 'rehearse']);
  const run = await ended(await beginAccepting(tableRestore, await restoreInput(), anna));
  expect([run.status, run.error?.code]).toEqual(['failed', 'REHEARSAL-INCOMPLETE']);
  await expectNoScratch();
});

test('a restore stops before it changes anything if its rehearsal loses another table', async () => {
  await setDoubts(['dropsOtherTables']);
  const run = await ended(await beginAccepting(tableRestore, await restoreInput(), anna));
  expect([run.status, run.error?.code]).toEqual(['failed', 'REHEARSAL-FAILED']);
  expect(await failedChecks(clusterId)).toContain('other-tables TSDB');
  await expectNoScratch();
});

test('what a crash leaves is not listed, and is removed later', async () => {
  const dir = '/opt/dolphindb/deck-rehearsal-0123abcd';
  await onHost(0, `mkdir ${dir}`);
  await ask(
    `database("${scratchDatabase('0123abcd', 'olap_live')}", VALUE, 1..3).createPartitionedTable(table(1..3 as k), "main", "k")`,
  );
  await updateRehearsal(clusterId, { scratch: { hostId: `host-${addresses[0]}`, dir } });
  expect(await verdicts()).toHaveLength(1);
  await removeLeftScratch();
  await expectNoScratch();
});
