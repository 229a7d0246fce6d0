// @needs hosts=0
import { expect, test } from 'vitest';
import { httpsAliases } from '@/lib/cluster/records/certificates';
import { listClusters } from '@/lib/cluster/records/queries';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { listHosts } from '@/lib/inventory/hosts/queries';
import { db } from '@/lib/platform/db/client';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { offersDestroy, sharedCluster } from './cluster-values';

withDatabase();

test('pages share what they read, and the next request shows a change', async () => {
  const spec = defaultHaSpec([1, 2, 3].map((n) => ({ name: `h${n}`, address: `127.0.0.${n}` })));
  const { clusterId, hostIds } = await storeCluster(spec);
  const cluster = () => sharedCluster(clusterId);
  for (const read of [cluster, listClusters, listHosts]) expect(await read()).toBe(await read());
  expect(await offersDestroy(clusterId)).toBe(false);
  expect(await listHosts({ clusters: {} })).toEqual([]);
  expect(await listClusters({ clusters: {} })).toEqual([]);

  await db().host.update({ where: { id: hostIds[0] ?? '' }, data: { name: 'renamed' } });
  expect((await cluster()).hostList[0]?.name).toBe('renamed');
  expect((await listHosts()).map(({ name }) => name)).toContain('renamed');

  const { id } = await db().run.create({
    data: { clusterId, kind: 'deploy', status: 'running', plan: {}, requestedBy: 'anna' },
  });
  const active = async () => [await cluster(), ...(await listClusters())].map(({ activeRun }) => activeRun);
  expect(await active()).toEqual([id, id]);
  expect(await offersDestroy(clusterId)).toBe(true);
  await db().run.updateMany({ where: { id }, data: { status: 'succeeded' } });
  expect(await active()).toEqual([undefined, undefined]);

  expect(await httpsAliases(await cluster())).toEqual([]);
  const [node] = spec.nodes;
  const trusted = { fingerprint: 'f', subject: 's', issuer: 'i', validFrom: '', validTo: '' };
  await db().nodeCertificate.create({
    data: { clusterId, site: `${node?.host}:${node?.port}`, trusted, configured: true },
  });
  expect(await httpsAliases(await cluster())).toEqual([node?.alias]);
});
