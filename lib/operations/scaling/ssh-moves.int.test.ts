// @needs hosts=0
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { resolveCluster, storeLayout, storeMembers } from '@/lib/cluster/records/resolve-cluster';
import { forbids } from '@/lib/core/findings/finding';
import { specWithSites } from '@/lib/core/topology/change-sites';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { addHosts } from '@/lib/inventory/hosts/add-hosts';
import { createCredential } from '@/lib/inventory/hosts/credentials';
import { hostsThroughSsh } from '@/lib/inventory/hosts/node-ports';
import * as probe from '@/lib/inventory/hosts/probe/gather';
import { targetFor } from '@/lib/inventory/hosts/target';
import { withUnstoredAddresses } from '@/lib/inventory/hosts/unstored-addresses';
import { db } from '@/lib/platform/db/client';
import * as ssh from '@/lib/protocols/ssh/connect';
import * as keys from '@/lib/protocols/ssh/host-key';
import { unreachable } from '@/lib/protocols/ssh/network-errors';
import { json } from '@/lib/runs/store';
import { outcome } from '@/lib/testing/outcome';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { moveHosts, storeSpec } from '../rescan/store';
import { nodes } from './operation';
import { checkAddress } from './site-hosts';
import { locateHosts } from './ssh-moves';

const admin = { userId: 'u', userName: 'anna', role: 'administrator' } as const;
const old = '192.0.2.1';
const fresh = '192.0.2.2';
const other = '192.0.2.3';
const own = { key: 'SHA256:own', machineId: 'own' };

/** What responds to SSH, by address. */
let network: Record<string, typeof own & { addresses: string[] }>;
let logins: string[];
let hostId: string;
let clusterId: string;

function machineAt(address: string) {
  if (!network[address]) throw unreachable(address, 22, { seen: 'no route' });
  return network[address];
}

async function addCluster(name: string, deployedAt: Date | null = new Date()): Promise<string> {
  const spec = json(standaloneSpec({ name: 'P1', address: old }));
  const hosts = { create: { hostId, position: 0 } };
  const { id } = await db().cluster.create({ data: { name, spec, createdBy: 'anna', deployedAt, hosts } });
  await storeLayout(db(), id);
  return id;
}

withDatabase();
beforeEach(async () => {
  const login = { name: 'ddb', username: 'ddb', kind: 'password', sudo: 'none', password: 'secret' } as const;
  const credentialId = await createCredential(login, admin);
  [hostId] = await addHosts({ addresses: `${old} ${other}`, credentialId }, admin);
  const facts = { machineId: own.machineId, hostname: 'ddb', addresses: [old] };
  await db().host.update({ where: { id: hostId }, data: { hostKey: own.key, facts } });
  clusterId = await addCluster('demo');
  logins = [];
  vi.spyOn(keys, 'probeHostKey').mockImplementation(async (address) => ({
    algorithm: 'ssh-ed25519',
    fingerprint: machineAt(address).key,
  }));
  vi.spyOn(ssh, 'connectHost').mockImplementation(async ({ address }) => {
    machineAt(address);
    logins.push(address);
    return { address, close() {}, exec: async () => ({ exitCode: 0 }) };
  });
  vi.spyOn(probe, 'gatherFacts').mockImplementation(async ({ address }) => ({
    ...machineAt(address),
    hostname: 'ddb',
  }));
});
afterEach(async () => {
  vi.restoreAllMocks();
  await db().cluster.deleteMany();
  await db().host.deleteMany();
  await db().credential.deleteMany();
});

const stored = () => db().host.findUniqueOrThrow({ where: { id: hostId }, include: { credential: true } });
const locate = async (address = fresh) =>
  locateHosts(await resolveCluster(clusterId), { addresses: [{ host: old, address }] });
const both = { ...own, addresses: [old, fresh] };
const renumbered = { ...own, addresses: [fresh] };
const stranger = { ...renumbered, key: 'SHA256:other' };

describe('the review of a new address', () => {
  test.each([
    ['that the host has too', { [old]: both, [fresh]: both }, [], true],
    ['that has replaced the old one', { [fresh]: renumbered }, [], true],
    ['that the host lacks', { [old]: { ...own, addresses: [old] }, [fresh]: renumbered }, [], false],
    ['without SSH', { [old]: both }, ['SETUP-SITES-SSH-STAYS'], false],
    ['that is as silent as the old one', {}, ['SETUP-SITES-NOT-FOUND'], false],
    ['of another machine', { [fresh]: stranger }, ['SETUP-SITES-OTHER-MACHINE'], false],
    [
      'that another machine has too',
      { [old]: both, [fresh]: stranger },
      ['SETUP-SITES-OTHER-MACHINE'],
      false,
    ],
  ])('%s', async (_, machines, rules, follows) => {
    network = machines;
    const before = [await stored(), await db().auditEntry.count()];
    const { moves, findings } = await withUnstoredAddresses(() => locate());
    expect(findings.map(({ rule }) => rule)).toEqual(rules);
    expect(moves).toEqual(follows ? [{ hostId, from: old, to: fresh }] : []);
    expect(logins.includes(fresh)).toBe(follows);
    expect([await stored(), await db().auditEntry.count()]).toEqual(before);
  });

  test('refuses a clone, and does not contact another host of the inventory', async () => {
    network = { [fresh]: { ...renumbered, machineId: 'clone' }, [other]: renumbered };
    expect(await locate()).toMatchObject({ moves: [], findings: [{ rule: 'SETUP-SITES-OTHER-MACHINE' }] });
    expect(await locate(other)).toMatchObject({ moves: [], findings: [{ rule: 'SETUP-SITES-ADDRESS' }] });
    expect(logins).not.toContain(other);
  });

  test('reaches the host there, and only for as long as it lasts', async () => {
    network = { [fresh]: renumbered };
    const { promise: isOver, resolve } = Promise.withResolvers<void>();
    const { later } = await withUnstoredAddresses(async () => {
      await locate();
      expect(await checkAddress(clusterId, hostId, fresh)).toEqual({ findings: [], isGone: true });
      return { later: isOver.then(() => targetFor(hostId)) };
    });
    resolve();
    expect((await later).address).toBe(old);
  });

  test('leaves an SSH address that is not that of the nodes', async () => {
    network = { [fresh]: renumbered };
    await db().host.update({ where: { id: hostId }, data: { address: '192.0.2.9', nodeAddress: old } });
    expect(await locate()).toEqual({ moves: [], findings: [] });
  });
});

test.each([
  ['an administrator', admin, undefined, 'done'],
  ['an operator', { ...admin, role: 'operator' }, undefined, 'SETUP-SITES-ADMINISTRATOR'],
  ['an operator who reverts', { ...admin, role: 'operator' }, 'r0', 'done'],
])('storing the SSH address with the run of %s', async (_, actor, undoes, expected) => {
  const data = { clusterId, kind: 'setup', status: 'queued', plan: {}, requestedBy: 'anna' };
  const { id } = await db().run.create({ data });
  const facts = { inPlace: {}, ssh: [{ hostId, from: old, to: fresh }] };
  const storing = db().$transaction((tx) => nodes.record(tx, { facts, input: { undoes } }, { id, actor }));
  expect(await outcome(storing)).toBe(expected);
  const address = expected === 'done' ? fresh : old;
  expect(await targetFor(hostId)).toMatchObject({ address });
  expect(await stored()).toMatchObject({ name: address });
  expect((await resolveCluster(clusterId)).hosts).toEqual([{ id: hostId, address: old }]);
});

test('on a shared host, each deployed cluster keeps its address until its own change', async () => {
  network = { [old]: both };
  await db().host.update({ where: { id: hostId }, data: { nodePorts: 'ssh' } });
  const ids = [clusterId, await addCluster('second'), await addCluster('draft', null)];
  const addresses = () =>
    Promise.all(ids.map(async (id) => (await resolveCluster(id)).installations[0].address));
  async function move(id: string, host: string, address: string): Promise<void> {
    const { spec } = await resolveCluster(id);
    await db().$transaction(async (tx) => {
      await moveHosts(tx, { id, hosts: [{ id: hostId, address }] }, admin, true);
      await storeSpec(tx, id, spec, specWithSites(spec, { add: [], addresses: [{ host, address }] }));
    });
  }
  const { findings } = await checkAddress(clusterId, hostId, fresh);
  expect([findings.map(({ rule }) => rule), findings.some(forbids)]).toEqual([
    ['SETUP-SITES-NEIGHBOUR'],
    false,
  ]);
  await move(ids[0], old, fresh);
  // Neither a change of ports nor one of nodes gives the other cluster the new address.
  await move(ids[1], old, old);
  await storeMembers(db(), ids[1], [{ id: hostId }]);
  expect(await addresses()).toEqual([fresh, old, fresh]);
  expect([...(await hostsThroughSsh()).keys()]).toEqual([fresh, old]);
  expect((await checkAddress(ids[1], hostId, fresh)).findings).toEqual([]);
  await move(ids[1], old, fresh);
  await move(ids[1], fresh, old);
  expect(await addresses()).toEqual([fresh, old, old]);
  await move(ids[0], fresh, old);
  expect(await addresses()).toEqual([old, old, old]);
  expect(await db().clusterHost.count({ where: { nodeAddress: { not: null } } })).toBe(0);
});
