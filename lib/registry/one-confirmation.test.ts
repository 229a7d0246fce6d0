// Crosses the operations that stop nodes with the layouts of DolphinDB's tutorials.
import { beforeAll, describe, expect, test } from 'vitest';
import { openQuestions, unapproved, wordFor } from '@/lib/core/findings/consent';
import { type Finding, forbids, isHazard } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { nodesOf } from '@/lib/core/topology/nodes';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { decide } from '@/lib/operations/operation';
import { downtimeFindings } from '@/lib/operations/review/downtime';
import { withLayoutDowntime } from '@/lib/operations/review/layout-downtime';
import { outlookOf } from '@/lib/operations/review/outlook';
import { registerAction } from '@/lib/runs/registry';
import { withStopped } from '@/lib/state/transitions';
import { caseOf } from '@/lib/testing/case';
import { hosts } from '@/lib/testing/hosts';
import { decideNodes } from '@/lib/testing/nodes';
import { inContainers, knownCluster } from '@/lib/testing/operations/known';
import { allActions } from './actions';
import { operations } from './kinds';

beforeAll(() => {
  for (const action of allActions) registerAction(action);
});

const on = (count: number, options = {}) => knownCluster(defaultHaSpec(hosts(count), options), hosts(count));
const LAYOUTS = {
  standalone: knownCluster(standaloneSpec(hosts(1)[0], 8848), hosts(1)),
  'one host': on(1, { ha: false }),
  'two hosts': on(2, { ha: false }),
  'one controller': on(3, { ha: false }),
  'high availability': on(3),
  containers: inContainers(on(1, { ha: false })),
};

/** Reviews an operation while the nodes in `down` are missing, and the leader reports `lone` last replicas. */
function reviewed(layout, kind, input, { lone = 0, down = [] as string[] } = {}) {
  const known = LAYOUTS[layout];
  const { spec, name } = known.cluster;
  const controllersUp = nodesOf(spec, 'controller').map(({ alias }) => alias);
  const facts = {
    leader: controllersUp[0] ?? null,
    controllersUp,
    online: spec.nodes.map(({ alias }) => alias).filter((alias) => !down.includes(alias)),
    lone: { count: lone, examples: [] },
    hostId: known.hosts.find(({ address }) => address === input.host)?.id,
    inMaintenance: [],
  };
  const sound = caseOf(known, input, facts);
  const it = { ...sound, state: withStopped({ ...sound.state, leader: controllersUp[0] }, down) };
  const operation = operations[kind];
  const { findings, plan } =
    kind === 'setup' ? decideNodes(known, input, { input: { restart: 'rolling' } }) : decide(operation, it);
  const outlook = outlookOf(it.state, spec, plan);
  const isAsked = operation.asksForOutage?.(it);
  const asHazards = [...findings, ...downtimeFindings(it.cluster, outlook, findings, isAsked)];
  return { name, asHazards, findings: withLayoutDowntime(it.cluster, outlook, asHazards) };
}

const rulesOf = (findings: Finding[]) => [...new Set(findings.map(({ rule }) => rule))];
const only = (...aliases: string[]) => ({ aliases });
const host = (at: number) => ({ host: hosts(3)[at].address });
const controller = { alias: 'controller4', role: 'controller', host: hosts(1)[0].address, port: 8801 };
const added = { add: [controller, { ...controller, alias: 'controller5', ...host(1) }] };

describe.each([
  ['standalone', 'stop', {}, 0, 'name'],
  ['standalone', 'restart', {}, 0, 'name'],
  ...['one host', 'containers'].flatMap((layout) => [
    [layout, 'rolling-restart', {}, 4, 'name'],
    [layout, 'rolling-restart', only('datanode1'), 4, 'name'],
    [layout, 'rolling-restart', only('controller1'), 0, 'name'],
    [layout, 'rolling-restart', only('agent1'), 0, 'yes'],
    [layout, 'stop', only('datanode1'), 4, 'name'],
    [layout, 'restart', only('datanode1'), 0, 'yes'],
    [layout, 'restart', {}, 0, 'name'],
    [layout, 'maintenance-enter', host(0), 4, 'name'],
  ]),
  ['two hosts', 'rolling-restart', {}, 0, 'name'],
  ['two hosts', 'stop', only('datanode2'), 0, 'name'],
  ['two hosts', 'maintenance-enter', host(1), 0, 'name'],
  ['one controller', 'rolling-restart', {}, 0, 'name'],
  ['one controller', 'rolling-restart', only('datanode1'), 0, 'yes'],
  ['one controller', 'restart', only('controller1'), 0, 'yes'],
  ['one controller', 'maintenance-enter', host(0), 0, 'name'],
  ['one controller', 'maintenance-enter', host(1), 0, 'yes'],
  ['one controller', 'setup', { remove: ['datanode3'] }, 0, 'name'],
  ['high availability', 'rolling-restart', {}, 0, 'yes'],
  ['high availability', 'stop', {}, 0, 'name'],
  ['high availability', 'stop', only('datanode1', 'datanode2'), 4, 'name'],
  ['high availability', 'maintenance-enter', host(0), 0, 'yes'],
  ['high availability', 'setup', added, 0, 'name'],
])('%s: %s of %j with %i last replicas', (layout, kind, input, lone, needs) => {
  test(`needs only ${needs}`, () => {
    const { name, findings } = reviewed(layout, kind, input, { lone });
    expect(rulesOf(findings.filter((each) => forbids(each) || isHazard(each)))).toEqual([]);
    expect(wordFor(findings, name)).toBe(needs === 'name' ? name : undefined);
    const withYes = openQuestions(findings, { accepted: [], routine: true }, name);
    expect(withYes.length > 0).toBe(needs === 'name');
    if (needs === 'name') expect(openQuestions(findings, { accepted: [], word: name }, name)).toEqual([]);
  });

  test('is covered by an approval of the same downtime, also as a hazard', () => {
    const { asHazards, findings } = reviewed(layout, kind, input, { lone });
    for (const approved of [asHazards, findings]) expect(unapproved(findings, approved)).toEqual([]);
  });
});

test.each([
  ['two hosts', 'stop', only('datanode2'), { lone: 4 }, 'OPERATE-LAST-REPLICA'],
  ['one controller', 'rolling-restart', {}, { lone: 4 }, 'OPERATE-LAST-REPLICA'],
  ['one controller', 'rolling-restart', {}, { down: ['datanode2'] }, 'OPERATE-AWAY'],
  ['one controller', 'maintenance-enter', host(1), { down: ['datanode3'] }, 'OPERATE-AWAY'],
  ['high availability', 'rolling-restart', {}, { lone: 4 }, 'OPERATE-LAST-REPLICA'],
  ['high availability', 'stop', only('datanode1'), { down: ['datanode2'] }, 'OPERATE-AWAY'],
  ['high availability', 'maintenance-enter', host(0), { lone: 4 }, 'OPERATE-LAST-REPLICA'],
])('%s: %s of %j beside the fault %j has the hazard %s', (layout, kind, input, fault, rule) => {
  const { name, findings } = reviewed(layout, kind, input, fault);
  const word = wordFor(findings, name);
  expect(rulesOf(openQuestions(findings, { accepted: [], routine: true, word }, name))).toContain(rule);
  expect(rulesOf(unapproved(findings, reviewed(layout, kind, input).findings))).toContain(rule);
});
