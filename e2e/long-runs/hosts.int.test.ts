// @needs hosts=3 rsync
// One cell of every row of the table, on a cluster under a writer. The tests build on each other.

import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { startChangeControl } from '@/lib/change-control/boot';
import { saveRules } from '@/lib/change-control/save-rules';
import { freshState } from '@/lib/cluster/observe/fresh';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { setupRecords } from '@/lib/operations/scaling/record';
import { setSetupStore } from '@/lib/operations/scaling/setup-store';
import { db } from '@/lib/platform/db/client';
import { records } from '@/lib/protocols/dolphindb/values';
import { operations } from '@/lib/registry/kinds';
import { registerOperations } from '@/lib/registry/register';
import { startEngine } from '@/lib/runs/boot';
import { getRunView } from '@/lib/runs/queries';
import { actionFor, registerAction } from '@/lib/runs/registry';
import { stopEngine } from '@/lib/runs/shutdown';
import { savePolicy } from '@/lib/table-backups/policies/policies';
import { beginAccepting } from '@/lib/testing/case';
import { addUser } from '@/lib/testing/change-control';
import { withNode } from '@/lib/testing/data';
import { NO_OPTIONS } from '@/lib/testing/no-options';
import { ended, gate, untilStopped } from '@/lib/testing/runs/plans';
import { sandboxSpec, useSandboxSources as setSandboxSources } from '@/lib/testing/sandbox';
import { crash, fault, onHost } from '@/lib/testing/ssh/sandbox';
import { policyInput, skipRehearsal } from '@/lib/testing/table-backups';
import { logOf } from '@/lib/testing/world';
import { startJobs } from '../busy/jobs';
import { Scene, withBusyWorld } from '../busy/scene';
import { siteOf } from '../lifecycle-model/hosts';
import { storePackage, VERSIONS } from '../lifecycle-model/layouts';
import { configuring, endUpgrade } from '../lifecycle-model/steps';
import { forgetMemory } from '../on-call/forget';

const SOON = { timeout: 240_000, interval: 1000 };
const DISK = '/media/disk/small';
const ALWAYS = { days: [1, 2, 3, 4, 5, 6, 7], from: '00:00', to: '00:00', holdsRuns: true };
const nodes = () => sandboxSpec({ dataNodes: 3 }).nodes;

let scene: Scene;
let user: Awaited<ReturnType<typeof addUser>>;
let clusterId: string;

const begin = (kind, input = {}) => beginAccepting(operations[kind], { clusterId, ...input }, user);
const change = (nodes) => ({
  hosts: [],
  add: [],
  remove: [],
  start: true,
  restart: 'later',
  note: '',
  ...nodes,
});
const freeze = (windows) =>
  saveRules({ clusterId, approval: false, lockDirect: true, timeZone: 'UTC', windows, exceptions: [] }, user);
const openAlerts = async () =>
  (await db().alert.findMany({ where: { clearedAt: null } })).map(
    ({ rule, subject }) => `${rule} ${subject}`,
  );
const nextStep = async () => (await scene.api.state()).nextStep;

/** Starts a run, and makes the nth step of an action last until `goOn`, as it would with much data. */
async function during(name, nth, kind, input) {
  const action = actionFor(name);
  const reached = gate();
  const held = gate();
  let count = 0;
  registerAction({
    ...action,
    check: undefined,
    async apply(ctx, args) {
      if (count++ === nth) {
        reached.open();
        await Promise.race([held.opened, untilStopped(ctx.signal)]);
      }
      await action.apply(ctx, args);
    },
  });
  onTestFinished(() => registerAction(action));
  const runId = await begin(kind, input);
  const early = ended(runId).then(({ status, error }) => `${status} ${error?.text.en}`);
  expect(await Promise.race([reached.opened, early])).toBeUndefined();
  return { runId, goOn: held.open };
}

async function succeeds(runId) {
  const { status, error } = await ended(runId);
  expect([status, error], await logOf(runId)).toEqual(['succeeded', undefined]);
  await scene.countRows();
}

async function crashAndStart(host, alias) {
  const { port } = nodes().find((node) => node.alias === alias);
  await onHost(host, crash(`ss -Hltnp 'sport = :${port}' | grep -oP 'pid=\\K\\d+'`));
  await expect.poll(openAlerts, SOON).toContain(`node-down ${alias}`);
  await expect.poll(nextStep, SOON).toMatchObject({ operation: 'start', input: { aliases: [alias] } });
  await scene.api.operate(await nextStep());
}

async function loseReplica() {
  const { leader } = await freshState(await resolveCluster(clusterId));
  const { host, port } = nodes().find(({ alias }) => alias === leader);
  await withNode(
    port,
    async (session) => {
      const run = (source) => session.run(source, { timeoutMs: 60_000 });
      const [{ chunkId, replicas }] = records(
        await run('select * from getClusterChunksStatus() where size == 0'),
      );
      await run(`deleteReplicas("${chunkId}", "${String(replicas).split(':')[0]}")`);
    },
    host,
  );
}

async function restartDeck() {
  await stopEngine();
  forgetMemory();
  setSandboxSources();
  setSetupStore(setupRecords);
  registerOperations();
  startChangeControl();
  await startEngine();
  await startJobs();
}

/** Cuts a host off until the run has lost it. */
async function dropNetwork(host, runId, goOn) {
  await fault(host, 'partition');
  try {
    goOn();
    await expect.poll(() => logOf(runId), SOON).toContain('trying to reconnect');
  } finally {
    await fault(host, 'heal');
  }
}

withBusyWorld();

describe('on hosts', { timeout: 20 * 60_000 }, () => {
  beforeAll(async () => {
    scene = await Scene.draft();
    clusterId = scene.api.clusterId;
    user = await addUser('ada', 'administrator');
    setSetupStore(setupRecords);
    startChangeControl();
    await scene.run({ kind: 'deploy', input: { until: 'start', options: NO_OPTIONS } });
    for (const node of nodes()) if (node.role === 'datanode') scene.writer.sites.add(siteOf(node));
    await scene.writer.create('olap', 'OLAP');
    scene.writer.startWriter();
  });
  afterAll(async () => {
    await scene.writer.stopWriter();
    await onHost(1, `umount -l ${DISK}; rm -rf ${DISK} /media/disk/moved`);
    await onHost(0, 'rm -rf /media/disk/moved');
  });

  test('a node dies during a rolling restart, and is started beside it', async () => {
    const aliases = ['datanode1', 'datanode2'];
    const { runId, goOn } = await during('gate', 1, 'rolling-restart', { aliases });
    goOn();
    // The second gate holds as long as the node is down, or else the look before the stop halts the run.
    await crashAndStart(2, 'datanode3');
    if ((await ended(runId)).status === 'failed') await scene.api.resume(runId);
    await succeeds(runId);
  });

  test('Deck restarts during a config change', async () => {
    // The node that a later test adds must fit its host's memory.
    const { input } = await configuring(scene.api, 'maxMemSize', '2');
    const { runId } = await during('gate', 1, 'configure', input);
    await restartDeck();
    await expect.poll(openAlerts, SOON).toContain('run-failed ');
    await expect.poll(nextStep, SOON).toMatchObject({ action: 'resume', runId });
    await scene.api.resume(runId);
    await succeeds(runId);
  });

  test('a node dies during a table backup, and a freeze begins during the restore', async () => {
    await skipRehearsal(clusterId, VERSIONS.first);
    const policyId = await savePolicy({ clusterId }, policyInput(), user);
    const backup = await during('table-backup-copy', 0, 'table-backup', { policyId });
    await crashAndStart(2, 'agent3');
    await scene.api.pause(backup.runId);
    expect((await getRunView(backup.runId)).status).toBe('paused');
    await scene.api.resume(backup.runId);
    const { id: pointId, databases } = await db().restorePoint.findFirstOrThrow();
    const input = { pointId, database: databases[0].path, newDatabase: 'dfs://again' };
    const { runId, goOn } = await during('restore-tables', 0, 'table-restore', input);
    await freeze([ALWAYS]);
    goOn();
    await succeeds(runId);
    await freeze([]);
  });

  test('a move waits for its go-ahead, and the network drops during its final pass', async () => {
    const input = { alias: 'datanode1', to: '/media/disk/moved', pauseBeforeSwitch: true };
    const runId = await begin('move-directory', input);
    expect(await ended(runId)).toMatchObject({ status: 'paused', error: { code: 'RUN-AWAITS-GO-AHEAD' } });
    await expect.poll(nextStep, SOON).toMatchObject({ label: { en: 'Switch to the copy' } });
    await scene.countRows();
    const action = actionFor('move-directory');
    let dropped: Promise<void> | undefined;
    registerAction({
      ...action,
      async apply(ctx, args) {
        const cut = gate();
        if (dropped) cut.open();
        dropped ??= dropNetwork(0, runId, cut.open);
        await cut.opened;
        await action.apply(ctx, args);
      },
    });
    onTestFinished(() => registerAction(action));
    await scene.api.resume(runId);
    await dropped;
    await succeeds(runId);
    await succeeds(await begin('move-directory-finalize'));
  });

  test('a disk fills during a node removal', async () => {
    await onHost(1, `mkdir -p ${DISK} && mount -t tmpfs -o size=300m,mode=777 none ${DISK}`);
    await succeeds(
      await begin('move-directory', { alias: 'datanode2', parameter: 'redoLogDir', to: `${DISK}/redo` }),
    );
    const { runId, goOn } = await during('place-replicas', 0, 'setup', change({ remove: ['datanode3'] }));
    await onHost(1, `cat /dev/zero >${DISK}/other; true`);
    await expect.poll(async () => (await scene.api.state()).service.writes, SOON).toMatch(/^(no|partial)$/);
    await expect.poll(openAlerts, SOON).toContain('service-down ');
    expect(await nextStep()).toMatchObject({ task: 'repair-disk' });
    await onHost(1, `rm ${DISK}/other`);
    goOn();
    await succeeds(runId);
  });

  test('Deck restarts during a rebalance, and a node dies during a restore of replicas', async () => {
    const { alias, role, host, port } = nodes().find((node) => node.alias === 'datanode3');
    await succeeds(
      await begin('setup', change({ add: [{ alias: `${alias}b`, role, host, port: port + 10 }] })),
    );
    const { runId } = await during('move-replica-batch', 0, 'rebalance');
    await restartDeck();
    await expect.poll(openAlerts, SOON).toContain('run-failed ');
    await scene.api.resume(runId);
    await succeeds(runId);
    await loseReplica();
    const repair = await during('place-replicas', 0, 'restore-replicas');
    await crashAndStart(1, 'agent2');
    repair.goOn();
    await succeeds(repair.runId);
  });

  test('a freeze holds a rolling upgrade between two hosts, and Deck goes on after it', async () => {
    const since = new Date();
    const packageId = await storePackage(VERSIONS.patch);
    const { runId, goOn } = await during('gate', 1, 'upgrade', { packageId, method: 'rolling' });
    await freeze([ALWAYS]);
    goOn();
    expect(await ended(runId)).toMatchObject({ status: 'paused', error: { code: 'RUN-HELD-BY-FREEZE' } });
    await expect
      .poll(async () => (await scene.api.state()).nodes.every((node) => node.inContact === 'yes'), SOON)
      .toBe(true);
    await freeze([]);
    await expect.poll(async () => (await getRunView(runId)).attempt, SOON).toBe(2);
    await succeeds(runId);
    await scene.run(await endUpgrade('upgrade-finalize'));
    const raised = await db().alert.findMany({
      where: { raisedAt: { gt: since }, severity: { not: 'info' } },
    });
    expect(raised.map(({ rule, subject }) => `${rule} ${subject}`)).toEqual([]);
  });
});
