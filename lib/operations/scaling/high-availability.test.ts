import { expect, test } from 'vitest';
import { storedOf } from '@/lib/cluster/records/layout';
import { resolveLayout } from '@/lib/cluster/records/resolve-cluster';
import { documentsOfSpec } from '@/lib/cluster/revisions/documents';
import type { MakeRoomArgs, ReplaceFilesArgs } from '@/lib/cluster/rollout/node-change-args';
import { changedSpec } from '@/lib/core/topology/change-nodes';
import { changedDocuments } from '@/lib/core/topology/change-nodes-files';
import { changeFindings } from '@/lib/core/topology/change-nodes-findings';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { withHighAvailability } from '@/lib/core/topology/high-availability';
import { parsePlan, planSteps } from '@/lib/runs/plan-schema';
import { hosts } from '@/lib/testing/hosts';
import { decideNodes } from '@/lib/testing/nodes';
import { knownCluster } from '@/lib/testing/operations/known';
import { missingOf } from './contents';
import { canGather, haFindings } from './high-availability';

const [, second, third] = hosts(3);
const spec = defaultHaSpec(hosts(2), { ha: false });
const known = knownCluster(spec, hosts(3));
const nodeChange = withHighAvailability(spec, [second!, third!]);
const keys = (input = {}) =>
  parsePlan(decideNodes(known, nodeChange, { input }).plan).stages.map(({ key }) => key);

test('three controllers with new names replace the single controller and reuse its port number', () => {
  expect(nodeChange.add.map(({ alias, host, port }) => `${alias} ${host}:${port}`)).toEqual([
    'controller2 10.0.0.80:8800',
    'controller3 10.0.0.81:8800',
    'controller4 10.0.0.82:8800',
  ]);
  expect(nodeChange.remove).toEqual(['controller1']);
  expect(changeFindings(spec, nodeChange)).toEqual([]);
  expect(changeFindings(spec, withHighAvailability(spec, [second!])).map(({ rule }) => rule)).toEqual([
    'V-TOP-11',
    'V-TOP-12',
  ]);
});

test('config files get the Raft settings, and new controllers do not share the old metadata directory', () => {
  const documents = documentsOfSpec(spec).map((document) =>
    document.kind === 'controller.cfg'
      ? { ...document, text: `${document.text}dfsMetaDir=/ssd/meta\nmaxLogSize=77\n` }
      : document,
  );
  const after = new Map(changedDocuments(documents, spec, nodeChange).map(({ key, text }) => [key, text]));
  expect(after.has('controller.cfg:controller1')).toBe(false);
  const own = after.get('controller.cfg:controller3');
  for (const line of [
    'localSite=10.0.0.81:8800:controller3',
    'dfsHAMode=Raft',
    'dfsReplicationFactor=2',
    'dfsMetaDir=/ssd/meta-controller3',
    'maxLogSize=77',
  ])
    expect(own).toContain(`${line}\n`);
  const all = [80, 81, 82].map((at, n) => `10.0.0.${at}:8800:controller${n + 2}:controller`).join(',');
  expect(after.get('agent.cfg:agent2')).toContain(`sites=10.0.0.81:8801:agent2:agent,${all}\n`);
  expect(after.get('agent.cfg:agent2')).toContain('controllerSite=10.0.0.80:8800:controller2\n');
  expect(after.get('cluster.nodes')).not.toContain('controller1,');
});

test('the cluster’s contents are recorded and backed up first, then compared after a full restart', () => {
  const order = [
    'note-contents',
    'stop-controllers',
    'backup',
    'room',
    'inherit-keys',
    'switch',
    'controllers',
    'restore-accounts',
    'nodes',
    'rebuild-metadata',
    'again-stop-controllers',
    'again-inherit-sysmgmt',
    'again-controllers',
    'again-nodes',
    'compare-contents',
    'record',
  ];
  expect(keys().filter((key) => order.includes(key))).toEqual(order);
  const steps = planSteps(decideNodes(known, nodeChange).plan);
  const files = steps.filter(({ action }) => action === 'replace-files');
  expect(files.map(({ host, args }) => [host, (args as ReplaceFilesArgs).files.length])).toEqual([
    ['10.0.0.80', 4],
    ['10.0.0.81', 4],
    ['10.0.0.82', 3],
  ]);
  const room = steps.find(({ action }) => action === 'make-room')?.args as MakeRoomArgs;
  expect(room.paths).toEqual(['/opt/dolphindb/server/clusterDemo/data/controller2']);
});

test('a rehearsal ends by restoring the single controller and its files', () => {
  const order = ['compare-contents', 'back-recall', 'back-controllers', 'back-compare-contents', 'record'];
  expect(keys({ rehearse: true }).filter((key) => order.includes(key))).toEqual(order);
});

test('a revert restores the old controller, and stops nothing if no files had been replaced', () => {
  const before = resolveLayout(known.cluster, known.hosts.slice(0, 2));
  const cluster = resolveLayout({ ...before, spec: changedSpec(spec, nodeChange) }, known.hosts);
  const back = { add: spec.nodes.slice(0, 1), remove: nodeChange.add.map(({ alias }) => alias), ha: false };
  const planWhen = (switched: boolean) => {
    const facts = { earlier: before.installations.map(storedOf), ha: { back: { of: 'r0', switched } } };
    return decideNodes({ ...known, cluster }, back, { facts, input: { undoes: 'r0' } }).plan;
  };
  const recalled = planSteps(planWhen(true)).filter(({ action }) => action === 'recall-files');
  expect(recalled.map(({ host, args }) => [host, args.dir, args.of])).toEqual([
    ['10.0.0.80', '/opt/dolphindb', 'r0'],
    ['10.0.0.81', '/opt/dolphindb', 'r0'],
  ]);
  const started = planSteps(planWhen(true)).filter(({ action }) => action === 'start-controller');
  expect(started.map(({ args }) => args.node)).toMatchObject([{ alias: 'controller1', port: 8800 }]);
  const disabled = planSteps(planWhen(true)).filter(({ action }) => action === 'disable-unit');
  expect(disabled.map(({ host }) => host)).toEqual(['10.0.0.81', '10.0.0.82']);
  expect(JSON.stringify(planWhen(false))).not.toContain('"stop-');
});

test('requires accepting the risk and confirming a test or rehearsal, and rejects unsupported versions', () => {
  const rules = (version: string | undefined, rehearse: boolean, rehearsed = false) =>
    haFindings({ ha: { rehearsed }, version }, { rehearse }).map(({ rule, accept }) => `${rule} ${accept}`);
  expect(rules('3.00.2', true)).toEqual(['SETUP-HA-RISK read']);
  expect(rules('3.00.2', false)).toEqual(['SETUP-HA-RISK read', 'SETUP-HA-REHEARSAL answer']);
  expect(rules('3.00.2', false, true)).toEqual(['SETUP-HA-RISK read']);
  expect(rules('2.00.11.3', true)[0]).toBe('SETUP-HA-VERSION undefined');
  expect(rules(undefined, true)[0]).toBe('SETUP-HA-VERSION answer');
  const able = ['2.00.12.8', '2.00.13.5', '2.00.14', '3.00.1.4', '3.00.2'];
  expect([...able, '2.00.12.7', '2.00.13.4', '3.00.0.9', '1.30.23'].filter(canGather)).toEqual(able);
});

test('lists missing users, chunks and rows, and does not report data added during the change', () => {
  const before = {
    users: ['ann'],
    databases: [{ database: 'dfs://a', chunks: 2, versions: 2, identity: 7 }],
    tables: [{ name: 'dfs://a/t', rows: 10 }],
  };
  const more = {
    users: ['ann', 'bob'],
    databases: [{ database: 'dfs://a', chunks: 3, versions: 4, identity: 9 }],
    tables: [{ name: 'dfs://a/t', rows: 12 }],
  };
  expect(missingOf(before, more)).toEqual([]);
  expect(missingOf(more, before)).toEqual(['user bob', 'dfs://a: 2 of 3 chunks', 'dfs://a/t: 10 of 12 rows']);
});

test('lists the scheduled jobs that the new controller lacks, except those that have ended', () => {
  const kept = { id: 'kept', lasts: true };
  const now = { users: [], databases: [], tables: [], jobs: [kept] };
  const before = { ...now, jobs: [kept, { id: 'lost', lasts: true }, { id: 'ended', lasts: false }] };
  expect(missingOf(before, now)).toEqual(['scheduled job lost']);
});
