// @needs hosts=2
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { checkHost } from '@/lib/inventory/hosts/check-hosts';
import { deploy } from '@/lib/operations/deploy/operation';
import { review } from '@/lib/operations/operation';
import { nodes } from '@/lib/operations/scaling/operation';
import { db } from '@/lib/platform/db/client';
import { afterTest } from '@/lib/testing/faults';
import { addresses, deployInput, sandboxSpec } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { deployCluster, giveProgram, storeDraft, storeLicence, withNodesWorld } from '@/lib/testing/world';

withNodesWorld();

const [first = '', second = ''] = addresses;
const FIRST_OPEN = '/proc/sys/net/ipv4/ip_unprivileged_port_start';
const blockers = ({ findings }: { findings: Finding[] }): string[] =>
  findings.filter(forbids).map(({ rule }) => rule);

async function reviewed(spec: ClusterSpec, input: Partial<Parameters<typeof deploy.gatherFacts>[1]> = {}) {
  const id = await storeDraft('draft', '/opt/draft', spec);
  const data = { packageId: deployInput().package.id, licenceId: await storeLicence() };
  await db().cluster.update({ where: { id }, data });
  return review(deploy, { clusterId: id, until: 'start', ...input }).finally(() =>
    db().cluster.delete({ where: { id } }),
  );
}

const server = (port: number, settings = {}): ClusterSpec =>
  standaloneSpec({ name: 'P2', address: second }, port, { maxMemSize: '2', ...settings });

async function workAs(user: string): Promise<void> {
  await db().credential.updateMany({ data: { workAs: user } });
  onTestFinished(async () => void (await db().credential.updateMany({ data: { workAs: null } })));
}

/** Makes Deck's second host another address of the first machine. */
async function listFirstTwice(): Promise<void> {
  const address = first.replace(/\d+$/, '180');
  afterTest(0, `ip address del ${address}/24 dev eth0`);
  await onHost(0, `ip address add ${address}/24 dev eth0`);
  const where = { id: `host-${second}` };
  const { hostKey } = await db().host.findUniqueOrThrow({ where: { id: `host-${first}` } });
  const before = await db().host.findUniqueOrThrow({ where });
  await db().credential.updateMany({ data: { addresses: [...addresses, address].join(' ') } });
  await db().host.update({ where, data: { address, nodeAddress: second, hostKey } });
  onTestFinished(async () => {
    await db().host.update({ where, data: { address: second, nodeAddress: null, hostKey: before.hostKey } });
  });
}

let clusterId = '';
beforeAll(async () => {
  const spec = sandboxSpec({ controllers: 1, dataNodes: 1 });
  clusterId = await deployCluster('running', '/opt/dolphindb', spec);
  await giveProgram(clusterId);
  await checkHost(`host-${second}`);
});

test('a sound draft passes, and its review names the directory', async () => {
  const seen = await reviewed(server(8848, { preloadModules: 'plugins::mysql,ops' }));
  expect(blockers(seen)).toEqual([]);
  expect(seen.summary?.details?.[0]).toMatchObject({ key: 'directory', text: { en: '/opt/draft' } });
});

test('a low port blocks unless the node runs as root', async () => {
  expect(blockers(await reviewed(server(882), { options: { dedicatedUser: false } }))).toEqual([]);
  expect(blockers(await reviewed(server(882), { options: { dedicatedUser: true } }))).toEqual(['H-PRT-02']);
  await workAs('ddb');
  expect(blockers(await reviewed(server(882)))).toEqual(['H-PRT-02']);
  expect(blockers(await reviewed(server(8848, { subPort: '883' })))).toEqual(['H-PRT-02']);
});

test('the host decides which ports are low', async () => {
  await workAs('ddb');
  afterTest(1, `echo 1024 > ${FIRST_OPEN}`);
  await onHost(1, `echo 800 > ${FIRST_OPEN}`);
  expect(blockers(await reviewed(server(882)))).toEqual([]);
  await onHost(1, `echo 9000 > ${FIRST_OPEN}`);
  expect(blockers(await reviewed(server(8848)))).toEqual(['H-PRT-02']);
});

test('a plugin or module that is neither in the package nor on the host blocks', async () => {
  for (const preloadModules of ['plugins::nope', 'plugins::mysql,desk::prices'])
    expect(blockers(await reviewed(server(8848, { preloadModules })))).toEqual(['DEPLOY-PRELOAD']);
  const own = server(8848, { preloadModules: 'plugins::nope', pluginDir: '/srv/plugins' });
  afterTest(1, 'rm -r /srv/plugins');
  await onHost(1, 'mkdir -p /srv/plugins/nope');
  expect(blockers(await reviewed(own))).toEqual([]);
});

test('an added node is checked too, with the rights of the agent that starts it', async () => {
  const add = [{ alias: 'computenode9', role: 'computenode', host: first, port: 883 }];
  const asked = (settings: object[]) => review(nodes, nodes.input.parse({ clusterId, add, settings }));
  const small = { qualifier: 'computenode9', name: 'maxMemSize', value: '2' };
  expect(blockers(await asked([small]))).toEqual([]);
  const preload = { ...small, name: 'preloadModules', value: 'plugins::nope' };
  expect(blockers(await asked([small, preload]))).toEqual(['DEPLOY-PRELOAD']);
});

test('one machine under two addresses blocks the first step of a deployment, and cannot join', async () => {
  const hosts = [first, second].map((address, at) => ({ name: `P${at + 1}`, address }));
  const spec = defaultHaSpec(hosts, { ha: false });
  const apart = { ...spec, nodes: spec.nodes.map((node) => ({ ...node, port: node.port + 100 })) };
  expect(blockers(await reviewed(apart, { until: 'download' }))).toEqual([]);
  await listFirstTwice();
  expect(blockers(await reviewed(apart, { until: 'download' }))).toEqual(['H-NET-05']);
  const add = [{ alias: 'agent2', role: 'agent', host: second, port: 8801 }];
  const joining = nodes.input.parse({ clusterId, hosts: hosts.slice(1), add });
  expect(blockers(await review(nodes, joining))[0]).toBe('H-NET-05');
});
