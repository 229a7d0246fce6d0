import { beforeAll, expect, test } from 'vitest';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { lastApplied } from '@/lib/cluster/revisions/store';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { startNodePorts } from '@/lib/inventory/hosts/node-ports';
import { db } from '@/lib/platform/db/client';
import { setTunnel } from '@/lib/protocols/dolphindb/tunnel-hook';
import { json } from '@/lib/runs/store';
import { succeed } from '@/lib/testing/container-cluster';
import { createTable, rowsIn, untilAnswering } from '@/lib/testing/data';
import { addresses } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { deployCluster, withWorld } from '@/lib/testing/world';
import { setBackupStore } from '../metadata-backup/backup-store';
import { backupRecords } from '../metadata-backup/store';
import { review } from '../operation';
import { rescan } from './operation';

const [, second = '', third = ''] = addresses;
const hosts = addresses.slice(0, 3).map((address, at) => ({ name: `P${at + 1}`, address }));

withWorld(async () => setTunnel(async () => undefined));
beforeAll(() => {
  startNodePorts();
  setBackupStore(backupRecords);
});

const rules = async (clusterId: string) =>
  (await review(rescan, { clusterId })).findings.map(({ rule }) => rule);
const scan = (clusterId: string) => succeed(rescan, { clusterId });

test('a Raft cluster regains its hosts, its marker and its version, and drops a replaced host', async () => {
  const spec = defaultHaSpec(hosts, { computeNodesPerHost: 0 });
  const clusterId = await deployCluster('ha', '/opt/dolphindb', spec);
  await untilAnswering();
  await createTable('dfs://kept');
  const layout = async () => (await resolveCluster(clusterId)).installations.map(({ files: _, ...at }) => at);
  const before = await layout();
  await lastApplied(clusterId);
  await db().installation.updateMany({ where: { hostId: `host-${second}` }, data: { watchedOnly: true } });
  await db().installation.deleteMany({ where: { hostId: `host-${third}` } });
  await db().clusterHost.deleteMany({ where: { hostId: `host-${third}` } });
  await db().cluster.updateMany({
    data: {
      spec: json({
        ...spec,
        hosts: hosts.slice(0, 2),
        nodes: spec.nodes.filter(({ host }) => host !== third),
      }),
    },
  });
  await onHost(0, 'rm /opt/dolphindb/.deck.json');
  await scan(clusterId);
  expect(await layout()).toEqual(before);
  expect(await onHost(0, 'cat /opt/dolphindb/.deck.json')).toContain(clusterId);
  expect(await rules(clusterId)).toEqual(['RESCAN-NOTHING']);

  const where = { id: `host-${third}` };
  const { credentialId, hostKey, hostKeyType } = await db().host.update({ where, data: { port: 2223 } });
  expect(await rules(clusterId), 'a silent member').toEqual(['TAKE-SILENT']);
  await db().host.update({ where, data: { port: 22 } });

  // As after restoring a backup of Deck from before the third host replaced this one.
  const gone = { id: 'gone', name: 'gone', address: '10.0.0.193', credentialId, hostKey, hostKeyType };
  await db().host.create({ data: gone });
  const back = { where: { hostId: where.id }, data: { hostId: gone.id } };
  await db().installation.updateMany(back);
  await db().clusterHost.updateMany(back);
  await db().cluster.updateMany({
    data: { spec: JSON.parse(JSON.stringify(spec).replaceAll(third, gone.address)) },
  });
  await scan(clusterId);
  expect(await layout()).toEqual(before);
  await db().host.delete({ where: { id: gone.id } });
  expect(await rowsIn('dfs://kept')).toBe(12);
});
