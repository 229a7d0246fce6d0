import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { examineIntent } from '@/lib/change-control/intent';
import { configView } from '@/lib/cluster/revisions/view';
import { checkOperation } from '@/lib/cluster/rollout/check-operation';
import { startNodesAction } from '@/lib/cluster/rollout/start-nodes';
import { stopNodesAction } from '@/lib/cluster/rollout/stop-nodes';
import { AppError } from '@/lib/core/errors/errors';
import { configure } from '@/lib/operations/configure/operation';
import { setBackupStore } from '@/lib/operations/metadata-backup/backup-store';
import { backupRecords } from '@/lib/operations/metadata-backup/store';
import { takeBackup } from '@/lib/operations/metadata-backup/take-backup';
import { operate } from '@/lib/operations/start-stop/operation';
import { upgrade } from '@/lib/operations/upgrade/operation';
import { db } from '@/lib/platform/db/client';
import { registerAction } from '@/lib/runs/registry';
import { resumeAccepting } from '@/lib/testing/case';
import { appendRows, askNode, createTable, rowsIn, untilAnswering } from '@/lib/testing/data';
import { learnCluster } from '@/lib/testing/learn-cluster';
import { buildPackage, packageOf, sandboxVersion } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, sandboxSpec } from '@/lib/testing/sandbox';
import { onHost, until } from '@/lib/testing/ssh/sandbox';
import { admin, beginAccepting, deployCluster, giveProgram, withWorld } from '@/lib/testing/world';

withWorld();
let clusterId = '';

beforeAll(async () => {
  clusterId = await deployCluster('demo', '/opt/dolphindb', sandboxSpec({ dataNodes: 3 }));
  setBackupStore(backupRecords);
  await giveProgram(clusterId);
  await untilAnswering();
  await createTable('dfs://kept');
  await learnCluster(clusterId);
});

const pidOf = (n) => onHost(n - 1, `pgrep -f 'localSite [^ ]*:datanode${n} '; true`);
const signal = async (n, name) => onHost(n - 1, `kill -s ${name} ${await pidOf(n)}`);
const run = async (operation, input = {}) =>
  ended(await beginAccepting(operation, operation.input.parse({ clusterId, ...input }), admin));
const restartFirst = () => run(operate('rolling-restart'), { aliases: ['datanode1'] });
const startAll = async () => expect(await run(operate('start'))).toMatchObject({ status: 'succeeded' });
const resume = async ({ id }) => ended(await resumeAccepting(id, admin));

async function crashThird() {
  await signal(3, 'KILL');
  await until(async () => (await pidOf(3)) === '', 'datanode3 has exited');
}

function fail() {
  throw new AppError('TEST-FAULT', { en: 'Failed.', zh: '失败。' });
}

/** Injects a fault after the first call of an action's method. */
function after(action, method, fault) {
  registerAction({
    ...action,
    async [method](ctx, args) {
      registerAction(action);
      await action[method](ctx, args);
      await fault();
    },
  });
  onTestFinished(() => registerAction(action));
}

test('no node stops after another has crashed, although the leader still lists that one', async () => {
  const pid = await pidOf(1);
  after(stopNodesAction, 'awaitStop', crashThird);
  expect((await restartFirst()).error?.code).toBe('RUN-NODE-LOST');
  expect(await pidOf(1)).toBe(pid);
  await startAll();
});

test('no node stops after another has frozen, and a resume asks only until that one is back', async () => {
  const pid = await pidOf(1);
  after(stopNodesAction, 'awaitStop', () => signal(3, 'STOP'));
  const halted = await restartFirst();
  const asked = async () =>
    (await examineIntent({ kind: 'resume', input: { runId: halted.id } }, admin)).review.findings.filter(
      ({ rule }) => rule === 'OPERATE-OUTAGE',
    );
  const whileFrozen = await asked().finally(() => signal(3, 'CONT'));
  expect(halted.error).toMatchObject({
    code: 'OPERATE-OUTAGE',
    text: { en: expect.stringContaining('datanode3') },
  });
  expect(await pidOf(1)).toBe(pid);
  expect(whileFrozen).toMatchObject([{ covers: expect.arrayContaining(['datanode3']) }]);
  await until(async () => (await asked()).length === 0, 'datanode3 is back');
});

test('no node stops after its agent has died, and a resume is refused until the agent is back', async () => {
  const pid = await pidOf(1);
  after(checkOperation, 'apply', () =>
    onHost(0, `kill -9 $(ss -Hltnp 'sport = :8801' | grep -oP 'pid=\\K\\d+')`),
  );
  const halted = await restartFirst();
  expect(halted.error?.code).toBe('OPERATE-AGENT-DOWN');
  await expect(resume(halted)).rejects.toMatchObject({ code: 'OPERATE-AGENT-DOWN' });
  expect(await pidOf(1)).toBe(pid);
  await startAll();
  expect(await resume(halted)).toMatchObject({ status: 'succeeded' });
});

test('a crash during a stop ends with the stopped node running, and writes work', async () => {
  after(stopNodesAction, 'apply', crashThird);
  const failed = await restartFirst();
  expect(failed.error?.text.en).toMatch(/^datanode3 went down.*datanode1, which Deck has started again/);
  expect(await pidOf(3)).toBe('');
  await until(
    () =>
      appendRows('dfs://kept').then(
        () => true,
        () => false,
      ),
    'a write succeeds',
  );
  const pid = await pidOf(1);
  await startAll();
  expect(await resume(failed)).toMatchObject({ status: 'succeeded' });
  expect(await pidOf(1)).toBe(pid);
  expect(await rowsIn('dfs://kept')).toBe(24);
});

test('a node that has just failed to start is not tried again', async () => {
  let tries = 0;
  registerAction({ ...startNodesAction, apply: async () => fail(tries++) });
  const failed = await restartFirst().finally(() => registerAction(startNodesAction));
  expect([failed.error?.text.en, tries]).toEqual(['Failed.', 1]);
  await startAll();
});

test('a node whose data has gone stays down', async () => {
  const storage = '/opt/dolphindb/server/clusterDemo/data/datanode1/storage';
  after(stopNodesAction, 'apply', () => onHost(0, `mv ${storage} /opt/dolphindb/away`).then(fail));
  expect((await restartFirst()).error?.text.en).toContain('datanode1, which Deck could not start again');
  expect(await pidOf(1)).toBe('');
  await onHost(0, `mv -T /opt/dolphindb/away ${storage}`);
  await startAll();
});

test('a node whose configuration has changed stays down', async () => {
  const { documents } = await configView(clusterId, { fresh: true });
  const { key, text, hash } = documents.find((each) => each.key === 'cluster.cfg');
  await run(configure, { documents: [{ key, baseHash: hash, text: `${text}datanode1.workerNum=3\n` }] });
  after(stopNodesAction, 'apply', fail);
  expect((await restartFirst()).error?.text.en).toContain('datanode1, which Deck has not started again');
  expect(await pidOf(1)).toBe('');
  await startAll();
});

test('an upgrade that fails before it replaces binaries starts the host again, and a resume repeats the round', async () => {
  const version = sandboxVersion.replace(/\d+$/, (build) => Number(build) + 1);
  buildPackage(version);
  const { id, fileName, sha256 } = packageOf(version);
  await db().package.create({ data: { id, fileName, version, source: 'upload', sha256, createdBy: 'anna' } });
  const versions = () =>
    Promise.all(
      addresses.slice(0, 3).map(async (host) => (await askNode(host, 8802, 'version()')).split(' ')[0]),
    );
  after(takeBackup, 'apply', fail);
  const failed = await run(upgrade, { packageId: id, method: 'rolling' });
  expect(failed.error?.text.en).toMatch(/controller\d, agent\d, datanode\d, which Deck has started again/);
  expect(await versions()).toEqual(Array(3).fill(sandboxVersion));
  const { status, error } = await resume(failed);
  expect({ status, error }).toEqual({ status: 'succeeded' });
  expect(await versions()).toEqual(Array(3).fill(version));
  expect(await rowsIn('dfs://kept')).toBe(24);
});
