import { describe, expect, test } from 'vitest';
import { documentOf, documentsOfSpec } from '@/lib/cluster/revisions/documents';
import { changedSpec, type NodeChange, removedNodes } from '@/lib/core/topology/change-nodes';
import { changedDocuments } from '@/lib/core/topology/change-nodes-files';
import { changeFindings } from '@/lib/core/topology/change-nodes-findings';
import { completedSites, oppositeSites } from '@/lib/core/topology/change-sites';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { planSteps } from '@/lib/runs/plan-schema';
import { hosts } from '@/lib/testing/hosts';
import { decideNodes } from '@/lib/testing/nodes';
import { consequencesOf } from './consequences';
import type { SiteFacts } from './gather-facts';
import { withHealthPorts } from './site-actions';
import { fileFindings, licenceFindings, licenceReview, notUpdated } from './site-review';

const raft = defaultHaSpec(hosts(3));
const plain = defaultHaSpec(hosts(2), { ha: false });
const solo = standaloneSpec(hosts(1)[0], 8848);
const addresses = [{ host: '10.0.0.80', address: '10.1.0.80' }];

function change(
  spec: ClusterSpec,
  ports: Record<string, number>,
  more: Partial<NodeChange> = {},
): NodeChange {
  const add = spec.nodes.flatMap((node) =>
    node.alias in ports ? [{ ...node, port: ports[node.alias] }] : [],
  );
  return completedSites(spec, { hosts: [], add, remove: Object.keys(ports), ...more });
}

const rules = (spec: ClusterSpec, asked: NodeChange): string[] =>
  changeFindings(spec, asked).map(({ rule }) => rule);
const rewritten = (spec: ClusterSpec, asked: NodeChange, key: string, text: string): string =>
  changedDocuments([documentOf(key, text)], spec, asked)[0].text;

test('a renumbered host is not said to leave the cluster', () => {
  const texts = consequencesOf(plain, change(plain, {}, { addresses })).map(({ en }) => en);
  expect(texts.join(' ')).not.toContain('No nodes will remain');
});

describe('the request', () => {
  test.each([
    ['the only controller’s port', change(plain, { controller1: 8900 }), []],
    ['a swap', change(plain, { controller1: 8802, datanode1: 8800 }), []],
    ['an address', change(plain, {}, { addresses }), []],
    ['a port of a node that stays', change(plain, { datanode1: 8800 }), ['V-TOP-03']],
    ['no port', change(plain, { datanode1: 70_000 }), ['V-TOP-04']],
    ['the same port', change(plain, { datanode1: 8802 }), ['V-TOP-01']],
    ['a removal too', change(plain, {}, { addresses, remove: ['computenode2'] }), ['SETUP-SITES-ALONE']],
    ...[
      ['10.0.0.80', '10.0.0.81'],
      ['10.0.0.80', '10.1.0.80:22'],
      ['10.0.0.99', '10.1.0.80'],
    ].map(([host, address]): [string, NodeChange, string[]] => [
      `${host} as ${address}`,
      change(plain, {}, { addresses: [{ host, address }] }),
      ['SETUP-SITES-INVALID'],
    ]),
  ])('for %s', (_, asked, expected) => expect(rules(plain, asked)).toEqual(expected));

  test('to move a node to another host is left as it is', () => {
    const add = [{ alias: 'datanode1', role: 'datanode' as const, host: '10.0.0.81', port: 8900 }];
    const move = { hosts: [], add, remove: ['datanode1'] };
    expect(completedSites(plain, { ...move, addresses: [] })).toEqual(move);
  });
});

describe('the config files', () => {
  const swap = change(raft, { controller1: 8802, datanode1: 8800 }, { addresses });

  test('become those of the new layout, stay so when rewritten again, and return with the opposite change', () => {
    const before = documentsOfSpec(raft);
    const spec = changedSpec(raft, swap);
    const after = changedDocuments(before, raft, swap);
    expect(after).toEqual(documentsOfSpec(spec));
    expect(changedDocuments(after, raft, swap)).toEqual(after);
    const back = oppositeSites(swap, removedNodes(raft, swap));
    for (const present of [before, after]) expect(changedDocuments(present, spec, back)).toEqual(before);
  });

  test('follow in every setting that names a node, but not another cluster’s node of that alias', () => {
    const lines = (own: string, name: string): string =>
      `# 10.0.0.80\r\nP1-%.publicName = ${name};10.0.0.800\r\nlicenseServerSite=${own}:agent1\r\nmasterOfMasterSite=${own}\r\nclusterReplicationMasterCtl=10.9.0.1:8800:controller1\r\ndatanode1.subPort=8801\r\n`;
    const asked = change(raft, { agent1: 8901, controller1: 8900 }, { addresses });
    expect(rewritten(raft, asked, 'cluster.cfg', lines('10.0.0.80:8801', '10.0.0.80'))).toBe(
      lines('10.1.0.80:8901', '10.1.0.80'),
    );
  });

  test.each([
    ['PublicName=10.0.0.80', 'PublicName=10.1.0.80'],
    ['P1-%.PUBLICNAME=10.0.0.80', 'P1-%.PUBLICNAME=10.1.0.80'],
    ['ControllerSite=db1:8800:controller1', 'ControllerSite=10.1.0.80:8800:controller1'],
    ['Sites=db1:8801:agent1:agent', 'Sites=10.1.0.80:8801:agent1:agent'],
    ['LicenseServerSite=10.0.0.80:8801', 'LicenseServerSite=10.1.0.80:8801'],
  ])('follow in %s, whatever the letter case', (text, expected) => {
    expect(rewritten(raft, change(raft, {}, { addresses }), 'agent.cfg:agent1', text)).toBe(expected);
  });

  test.each([
    ['localSite=localhost:8848:local8848\n', 'localSite=localhost:8900:local8848\n'],
    ['localSite=10.0.0.80:8848:local8848,single\n', 'localSite=10.1.0.80:8900:local8848,single\n'],
    ['mode=single\n', 'mode=single\nlocalSite=localhost:8900:local8848\n'],
  ])('of a standalone server with %j keep its alias', (text, expected) => {
    const asked = change(solo, { local8848: 8900 }, { addresses });
    expect(rewritten(solo, asked, 'dolphindb.cfg:local8848', text)).toBe(expected);
  });

  test('must be readable and not overridden, and what is left in them is named', () => {
    const nodeChange = change(plain, { controller1: 8802, datanode1: 8800 });
    const documents = [
      {
        ...documentOf('cluster.cfg', 'masterOfMasterSite=10.0.0.80:8800\n'),
        source: 'file' as const,
        hash: '',
      },
      { ...documentOf('agent.cfg:agent2', ''), source: 'stored' as const, hash: '' },
    ];
    const overrides = [
      { alias: 'agent2', name: 'controllerSite', value: '10.0.0.80:8800:controller1' },
      { alias: 'agent2', name: 'localSite', value: '10.0.0.81:8801:agent2' },
    ];
    expect(fileFindings({ documents, nodeChange }, plain, overrides, false)).toMatchObject([
      { rule: 'SETUP-SITES-UNREAD' },
      { rule: 'SETUP-SITES-OPTION', seen: 'agent2: -controllerSite 10.0.0.80:8800:controller1' },
      { rule: 'SETUP-SITES-LEFT', seen: 'cluster.cfg: masterOfMasterSite' },
    ]);
  });
});

test('a licence that is bound to the port blocks the change, and one bound to the machine asks', () => {
  const [from] = solo.nodes;
  const of = (to: object, port: number | null) =>
    licenceFindings({ from, to: { ...from, ...to } }, { toMachine: true, port });
  expect(of({ port: 8900 }, 8848)).toMatchObject([{ rule: 'SETUP-SITES-LICENCE', severity: 'error' }]);
  expect(of({ host: '10.1.0.80' }, null)).toMatchObject([
    { rule: 'SETUP-SITES-FINGERPRINT', accept: 'read' },
  ]);
  expect(of({ port: 8900 }, null)).toEqual([]);
});

test('one note, without consent, names the nodes whose licence was not read', () => {
  const pairs = ['read', 'failed', 'stopped'].map((alias) => {
    const from = { ...solo.nodes[0], alias };
    return { from, to: { ...from, port: 8900 } };
  });
  const bindings = new Map([
    ['read', { toMachine: false, port: 8848 }],
    ['failed', undefined],
  ]);
  const found = licenceReview(pairs, bindings);
  expect(found).toMatchObject([
    { rule: 'SETUP-SITES-LICENCE' },
    { rule: 'SETUP-SITES-LICENCE-UNCHECKED', severity: 'info' },
  ]);
  expect(JSON.stringify(found[1])).toContain(': failed, stopped.');
  expect(found[1].accept).toBeUndefined();
  expect(licenceReview(pairs.slice(0, 1), bindings)).toHaveLength(1);
});

test('the remedy names other clusters’ settings', () => {
  for (const text of [notUpdated.remedy?.en, notUpdated.remedy?.zh])
    expect(text).toMatch(/masterOfMasterSite.*licenseServerSite/);
});

test('only Deck’s own health check follows the port in a Compose file', () => {
  const file = (port: number): string =>
    `# mine\nservices:\n  agent:\n    healthcheck:\n      test: [ CMD, wget, -q, -O, /dev/null, http://127.0.0.1:${port}/ ]\n  controller:\n    healthcheck:\n      test: own 8800\n`;
  expect(withHealthPorts(file(8801), { agent: 8901, controller: 8900 })).toBe(file(8901));
});

describe('the plan', () => {
  function decided(
    spec: ClusterSpec,
    ports: Record<string, number>,
    more: Partial<SiteFacts> = {},
    undoes?: string,
  ) {
    const known = {
      cluster: { id: 'c', name: 'c', installDir: '/opt/dolphindb', spec },
      hosts: spec.hosts.map(({ address }) => ({ id: address, address })),
    };
    const facts = {
      inPlace: { from: spec, sites: [], ...more },
      online: spec.nodes.map(({ alias }) => alias),
    };
    const { plan, findings } = decideNodes(known, change(spec, ports), { facts, input: { undoes } });
    const order = (...keys: string[]): string[] =>
      plan.stages.map(({ key }) => key).filter((key) => keys.includes(key));
    return { order, steps: planSteps(plan), rules: findings.map(({ rule }) => rule) };
  }

  test('checks, counts and backs up first, records before any start, and moves no file of a node', () => {
    const sites = [{ hostId: '10.0.0.80', address: '10.0.0.80', ports: [8900], opens: [8900] }];
    const { order, steps, rules } = decided(plain, { controller1: 8900 }, { sites });
    const keys = [
      'firewall',
      'check-sites',
      'note-contents',
      'stop-nodes',
      'backup',
      'switch',
      'stopped',
      'record',
      'controllers',
      'compare-contents',
    ];
    expect(order(...keys, 'save')).toEqual(keys);
    expect(steps.map(({ action }) => action).join()).not.toMatch(
      /carry|move|make-room|restore|place-replicas/,
    );
    expect(rules).toEqual(['SETUP-SITES-OTHERS', 'SETUP-CONFIRM']);
  });

  test('gives a Raft group the list after the backup, with the warning of a move', () => {
    const { order, rules } = decided(raft, { controller1: 8900 }, { group: 'save' });
    const keys = ['before-backup', 'before-controllers', 'hold', 'save', 'stop-controllers', 'switch'];
    expect(order(...keys)).toEqual(keys);
    expect(rules).toContain('SETUP-UNDOCUMENTED');
  });

  test('of a repair asks no node before the stop, and that of a revert without changes stops none', () => {
    expect(
      decided(solo, { local8848: 8900 }, { lost: ['10.0.0.80'] }).order('note-contents', 'switch'),
    ).toEqual(['switch']);
    const { steps } = decided(plain, { controller1: 8900 }, { isUntouched: true }, 'run');
    expect(steps.map(({ action }) => action).join()).not.toMatch(/stop|replace/);
  });
});
