// @needs hosts=0
import { afterEach, expect, test, vi } from 'vitest';
import * as sessions from '@/lib/cluster/installations/sessions/with-session';
import { controllersOf } from '@/lib/cluster/records/layout';
import { forbids } from '@/lib/core/findings/finding';
import { suggestNode } from '@/lib/core/topology/change-nodes-defaults';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { nodesOf } from '@/lib/core/topology/nodes';
import * as chunks from '@/lib/protocols/dolphindb/chunks';
import * as perf from '@/lib/protocols/dolphindb/perf';
import { caseOf } from '@/lib/testing/case';
import { hosts } from '@/lib/testing/hosts';
import { decideNodes } from '@/lib/testing/nodes';
import { knownCluster } from '@/lib/testing/operations/known';
import { outcome } from '@/lib/testing/outcome';
import { containerFindings } from './containers';
import { finalizeMoves } from './finalize';
import { controllerFindings, listFindings } from './findings';
import { offlineFindings } from './high-availability';
import { hostFindings } from './joining';
import { nodes } from './operation';
import { highAvailabilityStages, singleControllerStages } from './plan-controllers';
import { leftOut } from './presence';
import { replicaFindings, restoreReplicas } from './replicas';
import * as targets from './target-cluster';

afterEach(() => void vi.restoreAllMocks());

const spec = defaultHaSpec(hosts(3));
const known = knownCluster(spec, hosts(3));
const { cluster } = caseOf(known, {}, {});
const noChange = { hosts: [], add: [], remove: [] };
const data = nodesOf(spec, 'datanode').map(({ alias }) => alias);
const blockers = (found) => found.filter(forbids).map(({ rule }) => rule);

function leaderSees(online: string[]) {
  vi.spyOn(sessions, 'onLeaderOf').mockImplementation((_cluster, _ms, work) => work({}));
  vi.spyOn(perf, 'clusterPerf').mockResolvedValue(online.map((alias) => ({ alias, online: true })));
  vi.spyOn(chunks, 'shortChunks').mockResolvedValue({ count: 0 });
  vi.spyOn(chunks, 'damagedChunks').mockResolvedValue({ count: 0 });
}

test.each([
  ['all nodes run', data, []],
  ['a node that stays is stopped', data.slice(0, -1), ['SETUP-OFFLINE']],
  ['it is stopped', data.slice(1), ['SETUP-LAST-REPLICA']],
])('removing the holder of a last replica while %s', async (_, online, rules) => {
  leaderSees(online);
  vi.spyOn(chunks, 'loneChunks').mockImplementation(async (_session, away) => ({
    count: Number(away.includes(data[0])),
    examples: [],
  }));
  expect(blockers(await replicaFindings(cluster, { ...noChange, remove: [data[0]] }, []))).toEqual(rules);
});

test('restoring replicas is blocked if none is missing', async () => {
  leaderSees(data);
  expect(blockers(await restoreReplicas.gatherFacts(cluster))).toEqual(['SETUP-NOTHING']);
});

test('a change without nodes is blocked', () => {
  const facts = { cluster, nodeChange: noChange, findings: [] };
  expect(blockers(nodes.validate({ facts, input: {} }))).toEqual(['SETUP-NOTHING']);
});

const added = suggestNode(spec, 'datanode', spec.hosts[0].address);

test.each([
  [added.alias, []],
  [data[0], ['SETUP-SETTINGS']],
])('adding a node with a parameter for %s is blocked by %j', (qualifier, rules) => {
  const input = { settings: [{ qualifier, name: 'maxMemSize', value: '4' }] };
  expect(blockers(decideNodes(known, { add: [added] }, { input }).findings)).toEqual(rules);
});

test('an operator cannot confirm the account of a change in place', async () => {
  const facts = { account: { user: 'admin', addresses: ['10.0.0.9'] }, inPlace: {} };
  const recording = nodes.record({}, { cluster, facts, input: {} }, { actor: { role: 'operator' } });
  expect(await outcome(recording)).toBe('SETUP-SITES-ADMINISTRATOR');
});

test('a controller that answers but has no contact with the others blocks a change', () => {
  const controllers = controllersOf(cluster).map(() => ({ reachable: true, cutOff: true }));
  const [found] = controllerFindings(cluster, noChange, { controllers }, []).filter(forbids);
  expect(found).toMatchObject({
    rule: 'SETUP-CONTROLLER-DOWN',
    remedy: { en: expect.stringMatching(/network/) },
  });
});

test('a change is blocked if no leader has given the node list', () => {
  const documents = [{ kind: 'cluster.nodes', source: 'stored', text: '' }];
  expect(blockers(listFindings(spec, noChange, documents))).toEqual(['SETUP-NO-LEADER']);
});

test.each([
  [data, []],
  [data.slice(1), ['SETUP-HA-OFFLINE']],
])('with %j online, high availability is blocked by %j', (online, rules) => {
  expect(blockers(offlineFindings(cluster, online))).toEqual(rules);
});

test('a host that is not in the inventory cannot join', async () => {
  const change = { ...noChange, hosts: [{ name: 'P9', address: 'stranger' }] };
  expect(blockers(await hostFindings({ ...cluster, hosts: [] }, change, []))).toEqual(['SETUP-INVENTORY']);
});

test.each([
  ['/ddb', []],
  ['/project', ['CONTAINER-SHARED']],
])('a new service for /ddb in the Compose project %s is blocked by %j', (project, rules) => {
  const at = { hostId: 'h1', address: 'h1', dir: '/ddb', project };
  vi.spyOn(targets, 'changedCluster').mockReturnValue({ installations: [{ ...at, controller: {} }] });
  const before = { containerized: true, hosts: [], installations: [at] };
  expect(blockers(containerFindings({ cluster: before, joining: [], findings: [] }))).toEqual(rules);
});

test('leaving out a host needs a confirmation', () => {
  expect(leftOut('h1')).toMatchObject({ rule: 'SETUP-WITHOUT-HOST', accept: 'read' });
});

test('finalizing is blocked if no node has moved', () => {
  const facts = { moves: [], health: [] };
  expect(blockers(finalizeMoves.validate({ cluster, facts }))).toEqual(['SETUP-NOTHING']);
});

test('finalizing without the old host needs a confirmation', () => {
  const moves = [{ alias: data[0], from: { address: 'h0' }, paths: ['/data'], reached: false }];
  expect(finalizeMoves.validate({ cluster, facts: { moves, health: [] } })).toMatchObject([
    { rule: 'MOVE-HOST-SILENT', accept: 'read' },
  ]);
});

const empty = { ...cluster, installations: [] };
const leaving = new Set(controllersOf(cluster).map(({ alias }) => alias));

test.each([
  ['a group replaces no controller', highAvailabilityStages, new Set(), 'has no single controller'],
  ['a group has no controller', highAvailabilityStages, leaving, 'no controller would be left'],
  ['a return has no controller', singleControllerStages, leaving, 'no controller would be left'],
])('there is no plan if %s', (_, plan, gone, message) => {
  expect(() => plan({ cluster, after: empty, leaving: gone, silent: [], input: {} })).toThrow(message);
});
