import { expect, test } from 'vitest';
import { resolveLayout } from '@/lib/cluster/records/resolve-cluster';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { withHighAvailability } from '@/lib/core/topology/high-availability';
import { registerOperations } from '@/lib/registry/register';
import { hosts } from '@/lib/testing/hosts';
import { decideNodes } from '@/lib/testing/nodes';
import { knownCluster } from '@/lib/testing/operations/known';
import { LONG_PLANS, planWith } from '@/lib/testing/operations/long-plans';
import { footprintOf, footprintSince, isLong } from './footprint';
import { canPause, interruptibleFrom } from './pause-points';
import { planSteps } from './plan-schema';

registerOperations();

const known = knownCluster(defaultHaSpec(hosts(3), { computeNodesPerHost: 0 }));
const cluster = resolveLayout(known.cluster, known.hosts);

/** The steps of a run in which the step whose key starts like this is running. */
function statesAt(plan, key) {
  const steps = planSteps(plan);
  const at = steps.findIndex((step) => step.key.startsWith(key));
  if (at < 0) throw new Error(`no ${key} among ${steps.map((step) => step.key)}`);
  return steps.map((step, index) => ({
    key: step.key,
    status: index < at ? 'succeeded' : index === at ? 'running' : 'pending',
    attempt: index <= at ? 1 : 0,
    endedAt: index < at ? new Date(1000 * index) : null,
  }));
}
const during = (plan, key) => footprintOf(plan, statesAt(plan, key));

test('a rolling restart answers for a node only from its stop until it is back in service', () => {
  const plan = LONG_PLANS['rolling restart'](cluster);
  const away = (key) => during(plan, key).away;
  expect(away('gate@datanode1')).toEqual([]);
  for (const key of ['stop-nodes', 'start-nodes', 'ready'])
    expect(away(`${key}@datanode1`)).toEqual(['datanode1']);
  expect(during(plan, 'gate@datanode2')).toMatchObject({ away: [], held: [], isSteady: true });
  expect(away('stop-nodes@datanode2')).toEqual(['datanode2']);
});

test('a probe that spans a whole round learns of its node', () => {
  const plan = LONG_PLANS['rolling restart'](cluster);
  const states = statesAt(plan, 'gate@datanode2');
  expect(footprintSince(plan, states, new Date(0)).away).toEqual(['datanode1']);
  expect(footprintSince(plan, states, new Date()).away).toEqual([]);
});

test('a move answers for nothing during its copy, and for its own node alone during the final pass', () => {
  const plan = LONG_PLANS['disk move'](cluster);
  expect(during(plan, 'copy-directory')).toMatchObject({ away: [], held: [], hostIds: [], isSteady: true });
  expect(during(plan, 'move-directory')).toMatchObject({
    away: ['datanode1'],
    held: ['datanode1'],
    hostIds: [],
    isUnrecorded: false,
    isSteady: false,
  });
});

test('a node that is being removed may be started while it hands over its replicas, and never after its stop', () => {
  const plan = LONG_PLANS['node removal'](cluster);
  expect(during(plan, 'leave-place-replicas')).toMatchObject({ held: [], isSteady: true });
  expect(during(plan, 'record-setup')).toMatchObject({ held: ['datanode1'], isUnrecorded: true });
  const last = planSteps(plan).at(-1)!.key;
  expect(during(plan, last)).toMatchObject({ away: [], held: ['datanode1'], isSteady: true });
});

test('an upgrade holds the whole host whose binaries it is replacing, and no other', () => {
  const plan = LONG_PLANS['rolling upgrade'](cluster);
  const { away, hostIds } = during(plan, 'replace-programs');
  expect(away.toSorted()).toEqual(['agent1', 'controller1', 'datanode1']);
  expect(hostIds).toEqual([known.hosts[0]!.id]);
  expect(during(plan, 'gate@10.0.0.81')).toMatchObject({ away: [], hostIds: [], isSteady: true });
});

test('a node must not be started before the change that its restart is to bring in force', () => {
  const plan = LONG_PLANS['config change'](cluster);
  expect(footprintOf(plan, []).held).toContain('datanode2');
  expect(during(plan, 'gate@datanode1').held).toEqual([]);
});

test('a switch to high availability answers for every node until Deck has recorded it', () => {
  const single = knownCluster(defaultHaSpec(hosts(3), { ha: false, computeNodesPerHost: 0 }));
  const { plan } = decideNodes(single, withHighAvailability(single.cluster.spec, hosts(3)));
  expect(during(plan, 'compare-contents')).toMatchObject({
    isUnrecorded: true,
    isSteady: false,
    away: expect.arrayContaining(single.cluster.spec.nodes.map(({ alias }) => alias)),
  });
});

test('a start answers for its nodes from the beginning, and is not long', () => {
  const plan = planWith('start', cluster, { aliases: ['datanode2'] });
  expect(footprintOf(plan, []).away).toEqual(['datanode2']);
  expect(isLong(plan)).toBe(false);
});

test('a run that starts over answers for no node of its earlier attempt', () => {
  const plan = LONG_PLANS['disk move'](cluster);
  const again = statesAt(plan, 'copy-directory').map((state) => ({ ...state, attempt: state.attempt + 1 }));
  expect(footprintOf(plan, again).isSteady).toBe(true);
});

test('a resumed run answers for the node whose stop it had begun', () => {
  const plan = LONG_PLANS['rolling restart'](cluster);
  const queued = statesAt(plan, 'stop-nodes@datanode1').map((state) =>
    state.status === 'running' ? { ...state, status: 'pending' } : state,
  );
  expect(footprintOf(plan, queued).away).toEqual(['datanode1']);
});

test('a pause interrupts long work, but never while a node is down', () => {
  const plan = LONG_PLANS['disk move'](cluster);
  expect(interruptibleFrom(plan, statesAt(plan, 'copy-directory'))).toBe(0);
  expect(interruptibleFrom(plan, statesAt(plan, 'move-directory'))).toBeUndefined();
  expect(canPause(plan, [], 0)).toBe(true);
  expect(canPause(plan, statesAt(plan, 'move-directory'), 0)).toBe(false);
});
