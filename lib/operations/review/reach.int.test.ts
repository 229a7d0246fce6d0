// @needs hosts=0
import { beforeAll, expect, test } from 'vitest';
import { examineIntent } from '@/lib/change-control/intent';
import { lintContext, lintSpec } from '@/lib/cluster/records/lint-draft';
import { type Access, fullAccess } from '@/lib/core/access/access';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { usableHosts } from '@/lib/inventory/hosts/visible';
import { launchCommands } from '@/lib/operations/launch-commands/operation';
import { shownSetup } from '@/lib/operations/shared/mask-secrets';
import { db } from '@/lib/platform/db/client';
import { json } from '@/lib/runs/store';
import type { ClusterFixture } from '@/lib/testing/access/rules';
import { addUser, shareHost, storeTarget } from '@/lib/testing/access/scene';
import { outcome } from '@/lib/testing/outcome';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { requireReach } from './reach';

let own: ClusterFixture;
let other: ClusterFixture;
let access: Access;

const specOf = async (id: string) =>
  ClusterSpec.parse((await db().cluster.findUniqueOrThrow({ where: { id } })).spec);

withDatabase();
beforeAll(async () => {
  [own, other] = [await storeTarget('equities', 1), await storeTarget('derivatives', 2)];
  access = { clusters: { [own.clusterId]: 'administrator' } };
  const { credentialId } = await db().host.update({
    where: { id: other.hostId },
    data: { hostKey: 'SHA256:k' },
  });
  const add = (id: string, address: string, more = {}) =>
    db().host.create({ data: { id, name: id, address, credentialId, ...more } });
  await add('bastion', '127.0.3.1');
  await db().host.update({ where: { id: other.hostId }, data: { viaId: 'bastion' } });
  await add('spare', '127.0.3.2');
  await add('spare-behind-bastion', '127.0.3.3', { viaId: 'bastion' });
  await add('behind-their-host', '127.0.3.4', { viaId: other.hostId });
  await add('other-ssh-port', '127.0.2.2', { port: 2222 });
  await add('same-node-address', '127.0.3.5', { nodeAddress: '127.0.2.3' });
  await add('same-key', 'alias.localhost', { hostKey: 'SHA256:k' });
});

const reach = (input: object, who = access) =>
  outcome(requireReach(who, { clusterId: own.clusterId, ...input }));
const config = (text: string) => ({
  documents: [{ key: 'cluster.cfg', text }],
  note: 'See /opt/derivatives',
});

test('an operator of one cluster may use its hosts and spare hosts, but no other cluster’s machine by any name', async () => {
  const names = ['127.0.1.1', '127.0.1.2', '127.0.1.3', 'spare', 'spare-behind-bastion'];
  expect((await usableHosts(access, own.clusterId)).map(({ name }) => name)).toEqual(names);
  const { candidates, claims } = await shownSetup(own.clusterId, access);
  expect(candidates.map(({ name }) => name)).toEqual(names.slice(3));
  expect(JSON.stringify(claims)).not.toContain('127.0.2.');
  expect(await reach({ hosts: [{ address: '127.0.3.2' }], add: [{ host: '127.0.1.1' }] })).toBe('done');
  for (const input of [
    { hosts: [{ address: '127.0.2.1' }] },
    { hosts: [{ address: 'alias.localhost' }] },
    { hosts: [{ address: '127.0.9.9' }] },
    { add: [{ host: '127.0.2.2' }] },
    { copyTo: { hostId: other.hostId, dir: '/backup' } },
    { hostIds: [own.hostId, 'bastion'] },
    { sourceClusterId: other.clusterId },
  ]) {
    expect(await reach(input), JSON.stringify(input)).toBe('NOT-FOUND');
    expect(await reach(input, { ...access, deck: 'viewer' })).toMatch(/NOT-FOUND|AUTH-FORBIDDEN/);
    expect(await reach(input, fullAccess)).toBe('done');
  }
});

test('start and stop commands need a role on all clusters, even for the cluster’s administrator', async () => {
  const input = { clusterId: own.clusterId, nodes: [{ alias: 'agent1' }] };
  const asked = examineIntent({ kind: 'launch-commands', input }, { userName: 'desk', access });
  expect(await outcome(asked)).toBe('ACCESS-SHELL');
  expect(await outcome(requireReach({ deck: 'operator', clusters: {} }, input, launchCommands))).toBe('done');
});

test('on a shared host, a new path must stay clear of the other cluster’s directories', async () => {
  expect(await reach(config('logFile=/opt/derivatives/x.log'))).toBe('done');
  const spec = await specOf(other.clusterId);
  const nodeSettings = [{ name: 'volumes', value: '/ssd/<ALIAS>/volumes' }];
  await db().cluster.update({
    where: { id: other.clusterId },
    data: { spec: json({ ...spec, nodeSettings }) },
  });
  await shareHost(own, other);
  for (const text of [
    'logFile=/opt/derivatives/server/dolphindb.log',
    'datanode1.logFile = /opt//equities/../derivatives/x\r\n',
    'volumes=/hdd/a,/ssd/<ALIAS>/volumes/mine',
    'volumes=/ssd',
    'moduleDir=../../derivatives/server',
  ])
    expect(await reach(config(text)), text).toBe('ACCESS-PATH');
  expect(await reach({ copyTo: { hostId: own.hostId, dir: '/opt/derivatives' } })).toBe('ACCESS-PATH');
  for (const text of [
    'volumes=/opt/derivatives-2/<ALIAS>',
    '# was /opt/derivatives\nlogFile=log/a.log',
    'db=dfs://ssd',
  ])
    expect(await reach(config(text)), text).toBe('done');
});

test('findings hide another cluster’s name once this cluster has a user without access to the other one', async () => {
  const findings = async () =>
    JSON.stringify(await lintSpec(await specOf(other.clusterId), await lintContext(own.clusterId)));
  expect(await findings()).toContain('The cluster derivatives already uses');
  await addUser({ username: 'desk', role: 'none', clusters: { [own.clusterId]: 'viewer' } });
  expect(await findings()).toContain('Another cluster already uses');
  expect(await findings()).not.toContain('derivatives');
});
