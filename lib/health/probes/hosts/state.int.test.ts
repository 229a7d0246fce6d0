// The observed state follows faults and repairs on real hosts, with no page open and no “Check now”.

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { startAlerts } from '@/lib/alerts/boot';
import { enterClusterPassword, retryLogin } from '@/lib/cluster/installations/sessions/fix-login';
import { consoleAccount, typedPassword } from '@/lib/cluster/records/console-account';
import { closeAll } from '@/lib/core/async/shutdown';
import { jobStates } from '@/lib/core/scheduler/scheduler';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { EVERYWHERE } from '@/lib/inventory/hosts/address-range';
import { keepHostConnections } from '@/lib/inventory/hosts/connections';
import { observedState } from '@/lib/monitoring/last-known/observed';
import { startStatus } from '@/lib/monitoring/status/manager';
import { onStatusChange, statusOf } from '@/lib/monitoring/status/status';
import { checkReplicas, storedReplicaReport } from '@/lib/operations/replicas/health/check';
import { db } from '@/lib/platform/db/client';
import { operations } from '@/lib/registry/kinds';
import { conditionOf } from '@/lib/state/condition';
import { serviceOf } from '@/lib/state/service';
import { createTable } from '@/lib/testing/data';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, deployInput } from '@/lib/testing/sandbox';
import { onHost, sandboxEnv } from '@/lib/testing/ssh/sandbox';
import { admin, beginAccepting, deployCluster, withWorld } from '@/lib/testing/world';
import { startHealthChecks } from '../../boot';
import { checkNow, isChecking } from '../../check-now';
import { healthOf } from '../../health';
import { probeAgain, runProbe } from '../rounds';

const DECK = '10.0.0.1';
const ALL = [0, 1, 2];
let clusterId = '';

const fault = (at: number, kind: string) =>
  promisify(execFile)('bash', [sandboxEnv('SANDBOX_SH'), 'fault', addresses[at], kind]);
/** Needs no network. */
const inside = (at: number, command: string) =>
  promisify(execFile)('bash', [sandboxEnv('SANDBOX_SH'), 'exec', addresses[at], command]);
const block = (at: number, others: string[]) =>
  inside(
    at,
    `nft 'add table inet p; add chain inet p i {type filter hook input priority 0;}; add rule inet p i ip saddr {${others}} drop; add chain inet p o {type filter hook output priority 0;}; add rule inet p o ip daddr {${others}} drop'`,
  );
const unblock = () => Promise.all(ALL.map((at) => inside(at, 'nft delete table inet p || true')));

async function run(name: string, input = {}): Promise<void> {
  const { error } = await ended(await beginAccepting(operations[name], { clusterId, ...input }, admin));
  expect(error).toBeFalsy();
}

const shows = (expected: object) =>
  vi.waitFor(
    async () => {
      const state = await observedState(clusterId);
      const nodes = Object.fromEntries(state.nodes.map((node) => [node.alias, node]));
      expect({
        ...state,
        ...state.hosts,
        ...nodes,
        ...serviceOf(state),
        condition: conditionOf(state),
      }).toMatchObject(expected);
      return state;
    },
    { timeout: 120_000, interval: 1000 },
  );

const sound = () =>
  shows({
    condition: 'running',
    writes: 'yes',
    hosts: ALL.map(() => ({ access: 'reachable', seenByPeers: 'yes' })),
  });
const leaderHost = async (): Promise<number> => Number((await sound()).leader.at(-1)) - 1;

withWorld();
beforeAll(async () => {
  const spec = defaultHaSpec(deployInput().cluster.spec.hosts.slice(0, 3), { computeNodesPerHost: 0 });
  clusterId = await deployCluster('demo', '/opt/dolphindb', spec);
  await createTable('dfs://a');
  await checkReplicas(clusterId, { full: false });
  await shows({ condition: 'unseen', reads: 'unknown' });
  await db().setting.create({ data: { key: 'status', value: { idleS: 2 } } });
  keepHostConnections();
  await startStatus();
  await startAlerts({ clusterIds: () => [], statusOf, onStatusChange });
  startHealthChecks(() => [clusterId]);
});
afterEach(async () => {
  await unblock();
  expect(jobStates().find(({ name }) => name === 'host-changes').lastError).toBeUndefined();
});
afterAll(async () => {
  closeAll();
  // These wait for the checks in progress, which must not outlive the database.
  await checkNow(clusterId);
  await runProbe('readiness', clusterId, false);
});

test('a sound cluster has versions and replicas, and no reboot', async () => {
  await shows({ datanode3: { version: expect.stringMatching(/^\d\.00/) } });
  const { hosts, nodes, replicas } = await sound();
  expect(replicas[0].holders).toHaveLength(2);
  expect([...hosts, ...nodes].filter((each) => each.rebootedAt || each.startProblem)).toEqual([]);
});

test('a host that sends heartbeats but accepts no connection fails writes', async () => {
  const at = ((await leaderHost()) + 1) % ALL.length;
  await inside(
    at,
    "nft 'add table inet p; add chain inet p i {type filter hook input priority 0;}; add rule inet p i iifname != lo tcp dport {22, 8800-8803} drop'",
  );
  await shows({
    [at]: { access: 'unreachable', seenByPeers: 'no' },
    [`datanode${at + 1}`]: { condition: 'running', blocked: true },
    writes: 'partial',
  });
  const { incidents, nextStep } = (await healthOf(clusterId)).answers;
  expect(incidents[0]).toMatchObject({ cause: 'host-cut-off', level: 'critical' });
  expect(nextStep).toMatchObject({ task: 'repair-network', hosts: [addresses[at]] });
});

test('a leader that only Deck cannot reach still leads, and nothing is known without any host', async () => {
  const at = await leaderHost();
  await block(at, [DECK]);
  await shows({
    [at]: { access: 'unreachable', seenByPeers: 'yes' },
    leader: `controller${at + 1}`,
    condition: 'running',
  });
  await Promise.all(ALL.map((each) => block(each, [DECK])));
  await shows({
    hosts: ALL.map(() => ({ access: 'unreachable', seenByPeers: 'unknown' })),
    leader: undefined,
    writes: 'unknown',
  });
});

test('a leader that is cut off from its peers runs, but does not count', async () => {
  const at = await leaderHost();
  await block(at, addresses.toSpliced(at, 1));
  await shows({
    [at]: { access: 'reachable', seenByPeers: 'no' },
    [`controller${at + 1}`]: { condition: 'running', inContact: 'no' },
    writes: 'yes',
    tolerance: { writes: 0 },
  });
});

test('SSH that stops is noticed although Deck’s connection stays open', async () => {
  await sound();
  await inside(1, 'systemctl stop ssh');
  probeAgain(clusterId);
  await shows({ 1: { access: 'no-ssh', accessError: 'SSH-UNREACHABLE' }, writes: 'yes' }).finally(() =>
    inside(1, 'systemctl start ssh'),
  );
});

async function healthText() {
  // On a slow machine, the checks outlast the request that began them.
  await expect.poll(() => isChecking(clusterId), { timeout: 120_000 }).toBe(false);
  return JSON.stringify((await healthOf(clusterId)).entries);
}

test('an SSH login that a user has repaired shows on the next request', async () => {
  const { hosts } = await sound();
  const keys = '/root/.ssh /home/*/.ssh';
  await inside(1, `for d in ${keys}; do mv $d/authorized_keys $d/away; done; true`);
  await checkNow(clusterId);
  await shows({ 1: { accessError: 'SSH-AUTH' } }).finally(() =>
    inside(1, `for d in ${keys}; do mv $d/away $d/authorized_keys; done; true`),
  );
  expect(await healthText()).toMatch(/rejected/);
  await retryLogin({ kind: 'ssh', targetId: hosts[1].id }, admin);
  expect((await observedState(clusterId)).hosts[1].access).toBe('reachable');
  expect(await healthText()).not.toMatch(/rejected/);
});

test('a DolphinDB password that a user has corrected shows on the next request', async () => {
  await sound();
  const { password } = await consoleAccount(clusterId, []);
  await db().cluster.update({
    where: { id: clusterId },
    data: typedPassword(clusterId, 'outdated', EVERYWHERE),
  });
  await checkNow(clusterId);
  expect(await healthText()).toMatch(/rejected the password/);
  await enterClusterPassword({ targetId: clusterId, password }, admin);
  expect(await healthText()).not.toMatch(/rejected the password/);
});

test('a frozen host is unreachable', async () => {
  await sound();
  await fault(1, 'freeze');
  await shows({
    1: { access: 'unreachable', seenByPeers: 'no' },
    datanode2: { condition: 'unknown' },
  }).finally(() => fault(1, 'thaw'));
});

test('a stopped node that a start has skipped is down when its host returns', async () => {
  const { replicas } = await sound();
  await run('stop', { aliases: ['datanode3'] });
  await shows({ datanode3: { condition: 'stopped' } });
  await fault(2, 'kill');
  try {
    await shows({
      2: { access: 'unreachable', seenByPeers: 'no' },
      agent3: { condition: 'unknown', inContact: 'no' },
    });
    await run('start');
    await expect
      .poll(async () => (await storedReplicaReport(clusterId)).stranded)
      .toEqual({ holders: ['datanode3'], chunks: 0 });
    await shows({ replicas, reads: 'yes' });
  } finally {
    await fault(2, 'start');
  }
  await shows({
    2: { access: 'reachable', rebootedAt: expect.any(Number) },
    datanode3: { condition: 'down' },
  });
});

test('what keeps a node from starting goes with its repair', async () => {
  await onHost(2, 'cd /opt/dolphindb; touch .deck/hold; mv server/dolphindb.lic away');
  probeAgain(clusterId);
  await shows({
    agent3: { condition: 'held', startProblem: { message: { en: expect.stringContaining('licence') } } },
  });
  await onHost(2, 'cd /opt/dolphindb; mv away server/dolphindb.lic');
  await shows({ agent3: expect.not.objectContaining({ startProblem: expect.anything() }) });
  await onHost(2, 'rm -r /opt/dolphindb');
  await shows({ 2: { emptied: true } });
});
