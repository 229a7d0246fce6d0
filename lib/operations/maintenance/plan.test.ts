import { expect, test } from 'vitest';
import { forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { planSteps } from '@/lib/runs/plan-schema';
import { caseOf } from '@/lib/testing/case';
import { hosts } from '@/lib/testing/hosts';
import { knownCluster } from '@/lib/testing/operations/known';
import { decide } from '../operation';
import { enterMaintenance } from './enter';
import { leaveMaintenance } from './leave';

/** The request is for the first of five hosts. `up` and `away` are hosts' numbers. */
function caseWith(controllers: number, up: number[], away: number[], lone = 0, wasStopped = false) {
  const spec = defaultHaSpec(hosts(5), { controllers, ha: controllers > 1 });
  const known = knownCluster(spec, hosts(5));
  const inMaintenance = away.map((n) => ({
    hostId: known.hosts[n - 1].id,
    name: `P${n}`,
    phase: 'down',
    wasStopped,
  }));
  const controllersUp = up.map((n) => `controller${n}`);
  const facts = {
    hostId: known.hosts[0].id,
    leader: controllersUp[0] ?? null,
    controllersUp,
    online: [],
    inMaintenance,
    lone: { count: lone, examples: [] },
  };
  return caseOf(known, { host: 'P1' }, facts as never);
}

test.each<[string, Parameters<typeof caseWith>, string[]]>([
  ['a second of five controllers', [5, [1, 3, 4, 5], [2]], []],
  ['a second of three', [3, [1, 3], [2]], ['MAINTENANCE-SECOND-HOST blocks']],
  ['a second host with the last replica', [5, [1, 3, 4, 5], [2], 1], ['MAINTENANCE-SECOND-HOST blocks']],
  ['a first host with the last replica', [3, [1, 2, 3], [], 1], ['OPERATE-LAST-REPLICA word']],
  ['a failed controller elsewhere', [3, [1, 3], []], ['OPERATE-MAJORITY blocks']],
  ['the only controller', [1, [1], []], ['MAINTENANCE-OUTAGE word']],
  ['a second host of a stopped cluster', [3, [], [2], 0, true], []],
])('entering with %s', (_, given, expected) => {
  const { findings } = decide(enterMaintenance, caseWith(...given));
  expect(findings.map(({ rule, accept = 'blocks' }) => `${rule} ${accept}`)).toEqual(expected);
});

test.each<[string, Parameters<typeof caseWith>, string[]]>([
  ['everything with a majority', [3, [2], [1]], ['start-controller', 'start-agent', 'start-nodes']],
  ['only the controller without one', [5, [5], [1, 2]], ['start-controller']],
  ['nothing of a cluster that was stopped', [3, [], [1], 0, true], []],
])('leaving starts %s', (_, given, expected) => {
  const actions = planSteps(decide(leaveMaintenance, caseWith(...given)).plan).map(({ action }) => action);
  expect(actions).toContain('unlock-nodes');
  expect(actions.filter((name) => name.startsWith('start-'))).toEqual(expected);
});

test('entering asks before it stops data nodes whose replicas could not be checked', () => {
  const it = caseWith(3, [1, 2, 3], []);
  Object.assign(it.facts, { lone: undefined, unanswered: 'timed out' });
  expect(decide(enterMaintenance, it).findings).toMatchObject([
    { rule: 'OPERATE-REPLICAS', accept: 'read', seen: 'timed out' },
  ]);
});

test('leaving keeps the nodes and the hold file of an unfinished operation as they are', () => {
  const it = caseWith(3, [2], [1]);
  const holds = it.state.nodes.map(({ alias }) => alias);
  it.state.unfinished = [{ kind: 'recovery', title: { en: '', zh: '' }, holds, exits: {} }];
  expect(planSteps(decide(leaveMaintenance, it).plan)).toMatchObject([
    { action: 'unlock-nodes', args: { keepsHold: true } },
    { args: { phase: 'leaving' } },
    { args: { phase: 'over' } },
  ]);
});

test.each([
  ['yes', true],
  ['no', false],
] as const)(
  'leaving waits for replicas only if the other data nodes are in contact (%s)',
  (inContact, waits) => {
    const it = caseWith(3, [2, 3], [1]);
    it.state.nodes = it.state.nodes.map((node) =>
      node.alias === 'datanode2' ? { ...node, inContact } : node,
    );
    expect(
      planSteps(decide(leaveMaintenance, it).plan).some(({ action }) => action === 'rolling-settle'),
    ).toBe(waits);
  },
);

test.each([
  ['0', []],
  ['300000', [{ rule: 'MAINTENANCE-RECOPY', accept: 'read' }]],
])('entering with dfsRecoveryWaitTime=%s asks for %j', (wait, expected) => {
  const it = caseWith(3, [1, 2, 3], []);
  it.cluster.spec.controllerSettings = { ...it.cluster.spec.controllerSettings, dfsRecoveryWaitTime: wait };
  expect(enterMaintenance.validate(it)).toMatchObject(expected);
});

test.each([
  ['entering', enterMaintenance],
  ['leaving', leaveMaintenance],
])('%s is blocked on a host without nodes of the cluster', (_, operation) => {
  const it = caseWith(3, [1, 2, 3], []);
  Object.assign(it.facts, { hostId: '' });
  expect(operation.validate(it).filter(forbids)).toMatchObject([{ rule: 'MAINTENANCE-HOST-GONE' }]);
});

test('leaving is blocked on a host that is not in maintenance', () => {
  const findings = leaveMaintenance.validate(caseWith(3, [1, 3], [2]));
  expect(findings.filter(forbids)).toMatchObject([{ rule: 'MAINTENANCE-NOT-IN' }]);
});

test('leaving asks first if no leader can be elected', () => {
  expect(decide(leaveMaintenance, caseWith(5, [5], [1, 2])).findings).toMatchObject([
    { rule: 'MAINTENANCE-NO-LEADER', accept: 'read' },
  ]);
});

test('the title names the host, and no step depends on the name', () => {
  const plain = caseWith(3, [1, 2, 3], []);
  const named = { ...plain, facts: { ...(plain.facts as object), hostName: 'shared-box' } } as typeof plain;
  expect(enterMaintenance.title(named).en).toContain('Enter maintenance on shared-box (');
  expect(enterMaintenance.plan(named)).toEqual(enterMaintenance.plan(plain));
});
