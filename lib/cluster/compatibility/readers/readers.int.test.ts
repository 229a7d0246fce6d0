// @needs hosts=2

import { afterEach, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import type { Rule } from '@/e2e/simulator/surprise-rule';
import { onLeaderOf } from '@/lib/cluster/installations/sessions/with-session';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { startNodePolicies } from '@/lib/cluster/records/session-policies';
import { failuresIn, readerNames } from '@/lib/core/dolphindb/readers';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { healthOf } from '@/lib/health/health';
import { probeTables } from '@/lib/health/probes/tables/probe';
import { setBackupStore } from '@/lib/operations/metadata-backup/backup-store';
import { backupRecords } from '@/lib/operations/metadata-backup/store';
import { review } from '@/lib/operations/operation';
import { readerTest } from '@/lib/operations/reader-test/operation';
import { checkReplicas } from '@/lib/operations/replicas/health/check';
import { repairReplicas } from '@/lib/operations/replicas/repair';
import { operate } from '@/lib/operations/start-stop/operation';
import { upgrade } from '@/lib/operations/upgrade/operation';
import { db } from '@/lib/platform/db/client';
import { loneChunks } from '@/lib/protocols/dolphindb/chunks';
import { READER_TEST } from '@/lib/protocols/dolphindb/dfs-path';
import { scratchChunks } from '@/lib/protocols/dolphindb/known-answers';
import { stopNodes } from '@/lib/protocols/dolphindb/nodes';
import { countChunks, listChunks } from '@/lib/protocols/dolphindb/replicas';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { callTimeout } from '@/lib/protocols/dolphindb/transport-errors';
import { cancelRun } from '@/lib/runs/cancel';
import { removeLeftScratch } from '@/lib/table-backups/rehearsal/clean-up';
import { askNode, createTable, script, steadyWrites } from '@/lib/testing/data';
import { buildPackage, packageOf, sandboxVersion } from '@/lib/testing/packages';
import { setDoubts } from '@/lib/testing/rehearsal';
import { ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost, until } from '@/lib/testing/ssh/sandbox';
import { deployStandalone } from '@/lib/testing/standalone';
import { surprise } from '@/lib/testing/surprises';
import { admin, beginAccepting, deployCluster, giveProgram, withWorld } from '@/lib/testing/world';
import { storedRow } from '../check';
import { sharedReport } from '../download';
import { checkFully } from '../full-check';
import { isClean, type QueryReport } from '../queries/result';
import * as table from './scratch-table';

const hosts = addresses.slice(0, 2);
const CHUNKS = 'getClusterChunksStatus';
const META = 'getChunksMeta';
const TABLETS = 'getTabletsMeta';
let clusterId = '';

const differ = (...rules: Rule[]) => surprise(rules, hosts);
const set = (fn: string, col: string, to: string | number | null): Rule => ({ fn, op: 'set', col, to });
const swap = (col: string, from: string, to: string): Rule => ({ fn: CHUNKS, op: 'replace', col, from, to });
const onLeader = async <T>(ask: (session: DdbSession) => Promise<T>) =>
  onLeaderOf(await resolveCluster(clusterId), 10_000, ask);
const lastTest = async () => (await storedRow(clusterId))?.readers?.at(-1);
const failed = async () => failuresIn(await lastTest()).map(({ reader }) => reader);
const hasScratch = () => script(`existsDatabase("${READER_TEST}")`);
const runTest = async () => ended(await beginAccepting(readerTest, { clusterId }, admin));
const replicas = () => checkReplicas(clusterId, { full: true });
const listed = async (code = 'READER-FAILED') =>
  (await healthOf(clusterId)).entries.find(({ key }) => key === code);

async function failuresWith(...rules: Rule[]): Promise<string[]> {
  await differ(...rules);
  expect(await runTest()).toMatchObject({ status: 'succeeded' });
  return failed();
}

async function expectAllPassed(): Promise<void> {
  expect((await lastTest())?.results).toEqual(readerNames.map((reader) => ({ reader, state: 'passed' })));
}

withWorld();
beforeAll(async () => {
  startNodePolicies();
  const spec = defaultHaSpec(
    hosts.map((address, at) => ({ name: `P${at + 1}`, address })),
    { ha: false },
  );
  spec.nodes = spec.nodes.filter(({ role }) => role !== 'computenode');
  spec.nodeSettings = spec.nodeSettings.filter(({ name }) => name !== 'webWorkerNum');
  await differ(set(META, 'type', 0));
  clusterId = await deployCluster('demo', '/opt/dolphindb', spec);
  await createTable('dfs://db');
});
afterEach(async () => {
  vi.restoreAllMocks();
  await differ();
  await db().compatibilityCheck.deleteMany();
});

test('a deployment succeeds with a failed reader, which Health lists until it passes', async () => {
  expect(await failed()).toEqual(['node-partitions']);
  expect(await hasScratch()).toBe(false);
  expect((await listed())?.evidence).toMatchObject([{ seen: expect.stringContaining(`${META}: `) }]);
  await failuresWith();
  await expectAllPassed();
  expect(await listed()).toBeUndefined();
});

test('harmless variants pass, and are read correctly', async () => {
  await failuresWith(
    swap('replicas', 'datanode(\\d)', '10.0.0.8$1:8802:datanode$1'),
    swap('replicas', ',', ', '),
    swap('file', '^/', 'dfs://'),
    { fn: META, op: 'replace', col: 'dfsPath', from: '^/', to: 'dfs://' },
    { fn: 'isDataNodeInitialized', op: 'type', to: 'CHAR' },
  );
  await expectAllPassed();
  const report = await replicas();
  expect(report).toMatchObject({ problems: [], groups: [{ holders: ['datanode1', 'datanode2'] }] });
  expect(report.failure ?? report.untold).toBeUndefined();
});

test.each<[string[], Rule[]]>([
  [['replicas'], [swap('replicas', ',', ';')]],
  [
    ['states', 'node-versions', 'rows', 'readiness'],
    [
      swap('state', 'COMPLETE', 'COMPLETED'),
      set(META, 'version', 7),
      set(TABLETS, 'rowNum', 0),
      { fn: 'isDataNodeInitialized', op: 'set', to: 0 },
    ],
  ],
  [
    ['census', 'node-states', 'node-partitions', 'tablets'],
    [
      set(CHUNKS, 'size', 100),
      set(META, 'state', 5),
      { fn: META, op: 'drop', col: 'type' },
      { fn: TABLETS, op: 'fail', to: 'SURPRISE' },
    ],
  ],
])('the readers %j fail, and nothing is called damaged or repaired', async (expected, rules) => {
  const chunkIds = (await onLeader((session) => listChunks(session))).slice(0, 1).map(({ id }) => id);
  expect(await failuresWith(...rules)).toEqual(expected);
  const report = await replicas();
  expect(report).toMatchObject({ problems: [], isWithdrawn: true });
  expect((report.failure ?? report.untold)?.en).toMatch(/get\w+ \(on a scratch table, expected/);
  expect((await probeTables(clusterId, { full: true })).problems).toEqual([]);
  const { findings } = await review(repairReplicas, { clusterId, repair: 'recopy', chunkIds });
  expect(findings).toMatchObject([{ severity: 'error', seen: expect.stringContaining('scratch table') }]);
});

test.each<[string, Rule[]]>([
  ['the states', [swap('state', 'COMPLETE', 'COMPLETED')]],
  ['the nodes’ versions', [set(META, 'version', 0)]],
  ['both lists', [set(CHUNKS, 'version', 0), { fn: META, op: 'fail', to: 'SURPRISE' }]],
])('a replica that the leader flags is reported and relied on by no stop, without %s', async (_, rules) => {
  expect(await failuresWith(...rules)).not.toEqual([]);
  const flag = (json: object) =>
    onHost(0, `echo '${JSON.stringify(json)}' > /opt/dolphindb/server/simulator-chunks.json`);
  onTestFinished(async () => void (await flag({})));
  await flag({ corrupted: { datanode2: '/db/7/' } });
  const report = await replicas();
  expect([report.counts, report.failure, report.offline]).toEqual([{ corrupted: 1 }, undefined, []]);
  const { findings } = await review(operate('restart'), { clusterId, aliases: ['datanode1'] });
  expect(findings.map(({ rule }) => rule)).toContain('OPERATE-LAST-REPLICA');
  await flag({});
  expect(await replicas()).toMatchObject({ problems: [], offline: [], untold: expect.anything() });
});

test('the gate stops only the requests that rely on the failed reader, and the report names no node', async () => {
  await failuresWith(swap('replicas', 'datanode', 'node'));
  await differ();
  const lone = onLeader((session) => loneChunks(session, ['datanode1'], ['datanode2']));
  expect(await lone.catch(cannotTellOf)).toMatchObject({ call: CHUNKS, check: 'replicas' });
  expect(await onLeader(countChunks)).toBeGreaterThan(0);
  expect(JSON.stringify((await sharedReport(clusterId)).readers)).not.toMatch(/node\d/);
});

test.each<[string, Rule]>([
  ['COMPLETED', swap('state', 'COMPLETE', 'COMPLETED')],
  [META, set(META, 'version', 0)],
  ['rowNum', set(TABLETS, 'rowNum', null)],
  ['SURPRISE', { fn: TABLETS, op: 'fail', to: 'SURPRISE' }],
])('without a test, an impossible reply is not checked: %s', async (shown, rule) => {
  await differ(rule);
  const report = await replicas();
  expect(report.problems).toEqual([]);
  expect((report.failure ?? report.untold)?.en).toContain(shown);
  const { problems, gaps } = await probeTables(clusterId, { full: true });
  expect(problems).toEqual([]);
  expect(JSON.stringify(gaps).includes(shown)).toBe('fn' in rule && rule.fn === TABLETS);
});

test('a fault that the server reports is no failure of a reader, and stays a failed read', async () => {
  expect(await failuresWith({ fn: TABLETS, op: 'fail', to: 'Failed to open the file: disk error' })).toEqual(
    [],
  );
  expect((await probeTables(clusterId, { full: true })).problems).toMatchObject([{ rule: 'read-failed' }]);
});

test('a single web worker that serves Deck fails its test, and stops no request', async () => {
  await setDoubts(['sharesWebWorkers']);
  onTestFinished(() => setDoubts([]));
  expect(await failuresWith()).toEqual(['workers']);
  expect([await listed('WEB-WORKER-SHARED'), await listed()]).toEqual([expect.anything(), undefined]);
  expect((await replicas()).untold).toBeUndefined();
});

test('damage to the scratch table and concurrent writes disqualify no reader', async () => {
  const writer = steadyWrites('dfs://db');
  onTestFinished(() => writer.end());
  const { writeScratch } = table;
  vi.spyOn(table, 'writeScratch').mockImplementation(async (session) => {
    await writeScratch(session);
    await onLeader(async (leader) => {
      for (const [at, { id }] of (await scratchChunks(leader)).entries())
        await leader.call('simulatorDamageReplica', [
          id,
          'datanode2',
          ['corrupted', 'stale', 'absent'][at] ?? '',
        ]);
    });
  });
  expect(await failuresWith()).toEqual([]);
  expect((await lastTest())?.results).toContainEqual({ reader: 'rows', state: 'passed' });
});

test('after a write that timed out, no result is stored, and the clean-up drops the table later', async () => {
  const { writeScratch } = table;
  vi.spyOn(table, 'writeScratch').mockImplementation(async (session) => {
    await writeScratch(session);
    throw callTimeout(session.site, 'script', 1, true);
  });
  expect(await runTest()).toMatchObject({ status: 'failed', error: { code: 'READERS-NOT-TESTED' } });
  expect([await lastTest(), await hasScratch()]).toEqual([undefined, true]);
  await removeLeftScratch();
  expect(await hasScratch()).toBe(false);
});

test('the read-only queries fail if the tables cannot be listed', async () => {
  await differ({ fn: 'getClusterDFSTables', op: 'fail', to: 'SURPRISE' });
  await checkFully(clusterId);
  expect(isClean((await storedRow(clusterId))?.queries as QueryReport)).toBe(false);
});

test('a cancelled test drops its table', async () => {
  const { readScratch } = table;
  vi.spyOn(table, 'readScratch').mockImplementationOnce(async (session) => {
    const { id: runId } = await db().run.findFirstOrThrow({ where: { status: 'running' } });
    await cancelRun({ runId, actor: admin });
    await readScratch(session);
  });
  expect(await runTest()).toMatchObject({ status: 'cancelled' });
  await expect.poll(hasScratch).toBe(false);
});

test('an upgrade succeeds although readers fail on the new version, and each version keeps its results', async () => {
  const NEXT = '2.00.12.1';
  await failuresWith();
  setBackupStore(backupRecords);
  buildPackage(NEXT);
  await giveProgram(clusterId);
  const { fileName, sha256 = null } = packageOf(NEXT);
  const data = { id: NEXT, version: NEXT, fileName, sha256, source: 'upload', createdBy: 'anna' };
  await db().package.create({ data });
  const { writeScratch } = table;
  vi.spyOn(table, 'writeScratch').mockImplementation(async (session) => {
    await differ(set(CHUNKS, 'version', 0), set(META, 'type', 0));
    await writeScratch(session);
  });
  const input = upgrade.input.parse({ clusterId, packageId: NEXT, method: 'own' });
  expect(await ended(await beginAccepting(upgrade, input, admin))).toMatchObject({ status: 'succeeded' });
  const tests = (await storedRow(clusterId))?.readers ?? [];
  expect(tests.map((each) => [each.version, failuresIn(each).map(({ reader }) => reader)])).toEqual([
    [sandboxVersion, []],
    [NEXT, ['versions', 'node-partitions']],
  ]);
});

test('a node that stops during the test disqualifies no reader', async () => {
  const { readScratch } = table;
  vi.spyOn(table, 'readScratch').mockImplementationOnce(async (session) => {
    await readScratch(session);
    await onLeader((leader) => stopNodes(leader, ['datanode2']));
    await until(
      () =>
        askNode(hosts[1], 8802, '1').then(
          () => false,
          () => true,
        ),
      'the node to stop',
    );
  });
  await runTest();
  expect(await failed()).toEqual([]);
});

test('a standalone server passes, and has no recovery tasks to test', async () => {
  const id = await deployStandalone({ dir: '/opt/solo' });
  const results = (await storedRow(id))?.readers?.[0]?.results;
  expect(results?.filter(({ state }) => state !== 'passed')).toMatchObject([
    { reader: 'recovery', state: 'untested' },
  ]);
});
