import { beforeAll, expect, test } from 'vitest';
import { documentsOfSpec } from '@/lib/cluster/revisions/documents';
import { changedSpec } from '@/lib/core/topology/change-nodes';
import { changeFindings } from '@/lib/core/topology/change-nodes-findings';
import { withMoves } from '@/lib/core/topology/change-nodes-moves';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { crowdedControllers, rebuilt, spreadOut } from '@/lib/core/topology/migrations';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { writeStages } from '@/lib/operations/configure/plan';
import { resultingConfigFindings } from '@/lib/operations/review/end-checks';
import { outlookOf } from '@/lib/operations/review/outlook';
import { plannedConfigOf } from '@/lib/operations/review/planned-config';
import { summaryOf } from '@/lib/operations/review/summary';
import { registerDeclaration } from '@/lib/runs/declaration';
import type { Plan } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { registerAction } from '@/lib/runs/registry';
import { soundState } from '@/lib/state/layout';
import { serviceOf } from '@/lib/state/service';
import { caseOf, clusterContext, planDeploy, planStart, planStop } from '@/lib/testing/case';
import { hosts } from '@/lib/testing/hosts';
import { decideNodes } from '@/lib/testing/nodes';
import { knownCluster } from '@/lib/testing/operations/known';
import { allActions } from './actions';
import { declarations } from './kinds';

beforeAll(() => {
  for (const action of allActions) registerAction(action);
  for (const declaration of declarations) registerDeclaration(declaration);
});

const three = defaultHaSpec(hosts(3));
const two = defaultHaSpec(hosts(2), { ha: true, dataNodesPerHost: 1 });
const known = (spec: ClusterSpec, count = spec.hosts.length) => knownCluster(spec, hosts(count));

function reviewed(spec: ClusterSpec, plan: Plan, state = soundState(spec)) {
  const documents = documentsOfSpec(spec);
  const after = plannedConfigOf(caseOf(known(spec), {}, undefined).cluster, documents, planSteps(plan));
  const outlook = outlookOf(state, after.spec, plan);
  const notes = resultingConfigFindings(
    outlook,
    { applied: documents, before: { spec, documents }, after },
    {},
    [],
  );
  expect(notes.filter(({ severity, accept }) => accept || severity === 'error')).toEqual([]);
  const { details = [] } = summaryOf(outlook, '3.00.2');
  return { notes, lines: Object.fromEntries(details.map(({ key, text }) => [key, text.en])) };
}

function edit(spec: ClusterSpec, keys: RegExp, change: (text: string) => string): Plan {
  const changes = documentsOfSpec(spec).flatMap(({ key, text }) =>
    keys.test(key) ? { key, base: text, text: change(text) } : [],
  );
  const context = clusterContext(known(spec));
  const rest = { revision: { id: 'r', number: 2 }, copies: [], restart: [], at: new Date(0).toISOString() };
  return {
    ...planStart(known(spec)),
    kind: 'configure',
    stages: writeStages({ context, ha: true, changes, ...rest }),
  };
}

test('a plan that changes nothing on a sound cluster has nothing to add', () => {
  expect(reviewed(three, planStart(known(three)))).toEqual({ notes: [], lines: {} });
});

test.each([
  [1, 2],
  [1, 3],
  [1, 4],
  [2, 1],
  [2, 2],
  [2, 3],
])(
  'a spread from %i hosts with %i data nodes each survives the loss of a host',
  (count, dataNodesPerHost) => {
    const spec = defaultHaSpec(hosts(count), { ha: true, dataNodesPerHost });
    const change = spreadOut(spec, hosts(3).slice(count));
    expect(changeFindings(spec, change)).toEqual([]);
    expect(serviceOf(soundState(changedSpec(spec, change))).tolerance.writes).toBe(1);
    expect(reviewed(spec, decideNodes(known(spec, 3), change).plan)).toEqual({
      notes: [],
      lines: { tolerance: 'Afterwards, reads, writes and data survive the loss of 1 host.' },
    });
  },
);

test.each([two, defaultHaSpec(hosts(2), { ha: true })])(
  'moving only a controller leaves writes at risk',
  (spec) => {
    const aliases = crowdedControllers(spec).map(({ alias }) => alias);
    const change = withMoves(spec, { hosts: [], add: [], remove: [] }, { aliases, hosts: hosts(3).slice(2) });
    const { notes, lines } = reviewed(spec, decideNodes(known(spec, 3), change).plan);
    expect(lines.tolerance).toContain('1 host can stop writes;');
    expect(notes).toMatchObject([{ rule: 'V-REP-06' }]);
  },
);

test('a deployment reports what Health will', () => {
  expect(reviewed(two, planDeploy(known(two))).notes).toContainEqual(
    expect.objectContaining({ rule: 'V-REP-06' }),
  );
});

test('a replacement names mixed versions', () => {
  const { plan } = decideNodes(known(three, 4), rebuilt(three, '10.0.0.82', hosts(4)[3]));
  const state = soundState(three);
  for (const node of state.nodes) node.version = node.host === '10.0.0.80' ? '3.00.2.4' : '3.00.2';
  expect(reviewed(three, plan, state).lines.versions).toContain(
    '3.00.2.4 on 10.0.0.80; 3.00.2 on 10.0.0.81, 10.0.0.83',
  );
});

test('an edit reports the warning that it introduces', () => {
  const plan = edit(three, /controller3/, (text) => `${text}enableClientAuth=true\n`);
  expect(reviewed(three, plan).notes).toMatchObject([{ rule: 'V-SEC-01' }]);
});

test('a higher replication factor promises nothing for existing chunks', () => {
  const five = defaultHaSpec(hosts(5), { controllers: 5 });
  const plan = edit(five, /controller/, (text) => text.replace('Factor=2', 'Factor=3'));
  expect(reviewed(five, plan).lines).toEqual({});
});

test('a stop warns of a value that can keep the nodes from starting', () => {
  const others = three.nodeSettings.filter(({ name }) => name !== 'TSDBCacheEngineSize');
  const spec = { ...three, nodeSettings: [...others, { name: 'TSDBCacheEngineSize', value: '0.2' }] };
  expect(reviewed(spec, planStop(known(spec))).notes).toMatchObject([
    {
      rule: 'V-VAL-01',
      message: { en: expect.stringMatching(/will not start\. However, the cluster has been running/) },
    },
  ]);
});
