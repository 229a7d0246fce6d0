// @needs hosts=0
import { expect, test } from 'vitest';
import { encode } from '@/e2e/simulator/codec';
import { string } from '@/e2e/simulator/script/values';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { loneMetadata } from '@/lib/operations/metadata-backup/lone-metadata';
import { goneWithRemedies, noteRemovedNodes } from '@/lib/operations/scaling/removed-nodes';
import { db } from '@/lib/platform/db/client';
import { json } from '@/lib/runs/store';
import { ok } from '@/lib/testing/dolphindb/fake-peer';
import { testPeer } from '@/lib/testing/dolphindb/peers';
import { hosts } from '@/lib/testing/hosts';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { removedNodeProblems } from './probes/removed-nodes';

withDatabase();

test('a removed node is reported with its unit, but another node on its port is not', async () => {
  const own = { getNodeAlias: 'agent1', getHomeDir: '/opt/dolphindb/server/clusterDemo/data' };
  let replies: Record<string, string> = own;
  const { host, port } = await testPeer(({ text }) => ok(encode(string(replies[text] ?? ''))));
  const spec = defaultHaSpec(hosts(1).map((each) => ({ ...each, address: host })));
  spec.nodes = spec.nodes.map((node) => (node.role === 'agent' ? { ...node, port } : node));
  const { clusterId, hostIds } = await storeCluster(spec);
  const before = await resolveCluster(clusterId);
  const unit = expect.stringContaining('systemctl disable ddbagent-opt-dolphindb.service');
  const change = { hosts: [], add: [], remove: ['agent1'] };
  expect(goneWithRemedies(before, change, { silent: [host], online: [] })).toMatchObject([
    { remedy: { en: unit } },
  ]);
  const installations = before.installations.map((each) => ({ ...each, agent: undefined }));
  await noteRemovedNodes(db(), before, { ...before, installations });
  await db().clusterHost.deleteMany({ where: { clusterId } });
  const withReplies = (other: object) => {
    replies = { ...own, ...other };
    return removedNodeProblems(clusterId);
  };
  await expect
    .poll(() => withReplies({}))
    .toMatchObject([{ subject: host, names: ['agent1'], message: { en: unit } }]);
  expect(await withReplies({ getNodeAlias: 'agent7' })).toEqual([]);
  expect(await withReplies({ getHomeDir: '/srv/other' })).toEqual([]);

  const next = await db().cluster.create({
    data: {
      name: 'next',
      spec: json(spec),
      createdBy: 'anna',
      hosts: { create: { hostId: hostIds[0] ?? '', position: 0 } },
    },
  });
  // A draft uses no port.
  await expect.poll(() => withReplies({})).toHaveLength(1);
  await db().cluster.update({ where: { id: next.id }, data: { deployedAt: new Date() } });
  expect(await withReplies({})).toEqual([]);
});

test('the only controller needs a recent backup that outlives its host', async () => {
  const spec = defaultHaSpec(hosts(2));
  const { clusterId, hostIds } = await storeCluster(spec, { name: 'pair' });
  const [own, other] = hostIds;
  const isLone = async (place: object, daysAgo = 0) => {
    const places = json([{ hostId: own, path: '/opt/b', nodes: ['controller1'], ...place }]);
    const createdAt = new Date(Date.now() - daysAgo * 86_400_000);
    await db().backup.deleteMany();
    await db().backup.create({
      data: {
        clusterId,
        kind: 'manual',
        consistency: 'quiet',
        sizeBytes: 1,
        createdBy: 'anna',
        places,
        createdAt,
      },
    });
    return Boolean(await loneMetadata(clusterId, spec, Date.now()));
  };
  const copy = { hostId: other, path: '/copies/b' };
  expect(await loneMetadata(clusterId, defaultHaSpec(hosts(3)), Date.now())).toBeUndefined();
  expect(await isLone({})).toBe(true);
  expect(await isLone({ copy })).toBe(false);
  for (const daysAgo of [8, -1]) expect(await isLone({ copy }, daysAgo)).toBe(true);
  for (const hostId of [own, 'deleted']) expect(await isLone({ copy: { ...copy, hostId } })).toBe(true);
  expect(await isLone({ copy, nodes: ['datanode2'] })).toBe(true);
  const mounts = [{ device: 'nas:/b', fsType: 'nfs4', path: '/mnt/nas', sizeBytes: 1, freeBytes: 1 }];
  await db().host.update({ where: { id: own }, data: { facts: { mounts } } });
  expect(await isLone({ path: '/mnt/nas/b' })).toBe(false);
});
