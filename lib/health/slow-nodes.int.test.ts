// With a page open, late replies and a hidden leader are never an outage, while real failures still show.

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { startAlerts } from '@/lib/alerts/boot';
import { freshState } from '@/lib/cluster/observe/fresh';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { closeAll } from '@/lib/core/async/shutdown';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { keepHostConnections } from '@/lib/inventory/hosts/connections';
import { observedState } from '@/lib/monitoring/last-known/observed';
import { statusHub } from '@/lib/monitoring/status/hub';
import { startStatus } from '@/lib/monitoring/status/manager';
import { onStatusChange, statusOf } from '@/lib/monitoring/status/status';
import { answersOf } from '@/lib/state/answer';
import { conditionOf } from '@/lib/state/condition';
import { isImpaired } from '@/lib/state/faults';
import type { ClusterState } from '@/lib/state/types';
import { createTable } from '@/lib/testing/data';
import { addresses, deployInput } from '@/lib/testing/sandbox';
import { onHost, sandboxEnv } from '@/lib/testing/ssh/sandbox';
import { deployCluster, withWorld } from '@/lib/testing/world';
import { startHealthChecks } from './boot';
import { checkNow } from './check-now';
import { runProbe } from './probes/rounds';

const SLOW = { condition: 'slow', inContact: 'yes' };
let clusterId = '';
let states: ClusterState[] = [];

const inside = (at: number, command: string): Promise<unknown> =>
  promisify(execFile)('bash', [sandboxEnv('SANDBOX_SH'), 'exec', addresses[at], command]);
const setTiming = (timing: object): Promise<unknown> =>
  Promise.all(
    [0, 1, 2].map((at) => inside(at, `echo '${JSON.stringify(timing)}' > /etc/simulator-timing.json`)),
  );
const signal = (at: number, role: string, name: string): Promise<unknown> =>
  onHost(at, `kill -${name} $(pgrep -f '[-]mode ${role}')`);

const summaryOf = (state: ClusterState): object => ({
  ...answersOf(state, { spareHosts: [] }),
  ...state.hosts,
  ...Object.fromEntries(state.nodes.map((node) => [node.alias, node])),
  leader: state.leader,
  condition: conditionOf(state),
});
const shows = (expected: object, timeout = 90_000): Promise<void> =>
  vi.waitFor(async () => expect(summaryOf(await observedState(clusterId))).toMatchObject(expected), {
    timeout,
    interval: 250,
  });
const fresh = async (): Promise<object> => summaryOf(await freshState(await resolveCluster(clusterId)));

async function leaderHost(): Promise<number> {
  await shows({ condition: 'running' });
  return Number((await observedState(clusterId)).leader?.at(-1)) - 1;
}

function expectNoOutage(): void {
  expect(states.length).toBeGreaterThan(0);
  const isWrong = (state: ClusterState): boolean =>
    isImpaired(state) || state.nodes.some(({ inContact }) => inContact === 'no');
  expect(states.find(isWrong)).toBeUndefined();
}

withWorld();
beforeAll(async () => {
  const spec = defaultHaSpec(deployInput().cluster.spec.hosts.slice(0, 3), { computeNodesPerHost: 0 });
  clusterId = await deployCluster('demo', '/opt/dolphindb', spec);
  await setTiming({ heartbeatsOnly: true, realElections: true });
  await createTable('dfs://a');
  keepHostConnections();
  await startStatus();
  await startAlerts({ clusterIds: () => [], statusOf, onStatusChange });
  startHealthChecks(() => [clusterId]);
  await shows({ condition: 'running' });
  statusHub().pollers.get(clusterId)?.watch();
  onStatusChange(() => void observedState(clusterId).then((state) => states.push(state)));
});
afterEach(() => {
  states = [];
});
afterAll(async () => {
  await setTiming({});
  closeAll();
  // These wait for the checks in progress, which must not outlive the database.
  await checkNow(clusterId);
  await runProbe('readiness', clusterId, false);
});

test('a leader that is hidden from Deck is at no moment an outage', async () => {
  const at = await leaderHost();
  await inside(
    at,
    "nft 'add table inet p; add chain inet p i {type filter hook input priority 0;}; add rule inet p i ip saddr 10.0.0.1 drop'",
  );
  await shows({
    [at]: { accessError: expect.any(String), seenByPeers: 'yes' },
    leader: `controller${at + 1}`,
  }).finally(() => inside(at, 'nft delete table inet p'));
  await shows({ [at]: { access: 'reachable' }, condition: 'running' });
  expectNoOutage();
});

test('controllers and data nodes that take up to four seconds are slow, and need no step', async () => {
  await setTiming({
    heartbeatsOnly: true,
    realElections: true,
    busyRoles: ['controller', 'datanode'],
    replyMs: 4000,
    workerWaitMs: 30_000,
  });
  const slow = {
    controller1: SLOW,
    controller2: SLOW,
    datanode1: SLOW,
    datanode2: SLOW,
    service: { writes: 'yes' },
    incidents: [{ cause: 'node-slow', level: 'info' }],
    nextStep: { task: 'find-cause' },
  };
  await shows(slow);
  expect(await fresh()).toMatchObject(slow);
  expectNoOutage();
});

test('data nodes that return no query are an incident, until they return one', async () => {
  const before = await inside(0, 'cat /etc/simulator-timing.json');
  await setTiming({ heartbeatsOnly: true, realElections: true, workerWaitMs: 2e9, workerWaitShare: 1 });
  await runProbe('tables', clusterId, true);
  await shows({
    service: { reads: 'unknown', writes: 'unknown' },
    nextStep: { href: `/clusters/${clusterId}/work` },
  }).finally(() => setTiming(JSON.parse(before.stdout)));
  await vi.waitFor(
    async () => {
      await runProbe('tables', clusterId, true);
      await shows({ service: { reads: 'yes', writes: 'yes' } }, 5000);
    },
    { timeout: 240_000 },
  );
});

test('among slow nodes, a suspended one is down within 30 seconds, and a killed one before the leader notices', async () => {
  await signal(2, 'datanode', 'STOP');
  await shows({ datanode3: { condition: 'unresponsive', inContact: 'no' } }, 30_000).finally(() =>
    signal(2, 'datanode', 'CONT'),
  );
  await shows({ datanode3: { inContact: 'yes' } });
  await signal(2, 'datanode', 'KILL');
  await shows({ datanode3: { condition: 'down' } }, 6000);
});

test('a suspended leader is down within 30 seconds, and its slow successor is found', async () => {
  const old = statusOf(clusterId)?.leader?.alias ?? '';
  const at = Number(old.at(-1)) - 1;
  await signal(at, 'controller', 'STOP');
  try {
    await shows({ [old]: { condition: 'unresponsive', inContact: 'no' } }, 30_000);
    await shows({ leader: expect.stringMatching(`controller[^${at + 1}]`) });
  } finally {
    await signal(at, 'controller', 'CONT');
  }
});
