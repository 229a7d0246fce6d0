import { beforeAll, expect, test } from 'vitest';
import { Clients, RECOVERY_MS } from '@/e2e/lifecycle-model/clients';
import { Model } from '@/e2e/lifecycle-model/model';
import { hostsInMaintenance } from '@/lib/cluster/records/maintenance';
import { runProbe } from '@/lib/health/probes/rounds';
import { operations } from '@/lib/registry/kinds';
import { succeed } from '@/lib/testing/container-cluster';
import { addresses, everywhere, sandboxSpec } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { deployCluster, giveProgram, withWorld } from '@/lib/testing/world';

const model = new Model();
const clients = new Clients(model);
const [, host = ''] = addresses;
let clusterId = '';

withWorld(() =>
  everywhere(
    'systemctl stop "ddb*"; cd /etc/systemd/system && rm -rf ddb* *.wants/ddb* /run/systemd/system/ddb*; systemctl daemon-reload',
  ),
);

const servers = async () => Number(await onHost(1, "pgrep -fc 'dolphind[b] .*-mode' || true"));

beforeAll(async () => {
  const spec = sandboxSpec();
  spec.controllerSettings.datanodeRestartInterval = '30';
  clusterId = await deployCluster('prod', '/opt/dolphindb', spec);
  await giveProgram(clusterId);
  await succeed(operations['services-install'], { clusterId });
  for (const address of addresses.slice(0, 2)) clients.sites.add(`${address}:8802`);
  await clients.create('olap', 'OLAP');
  await clients.create('tsdb', 'TSDB');
});

test('a host’s nodes stop for maintenance, and return with all rows', async () => {
  await succeed(operations['maintenance-enter'], { clusterId, host });
  expect(await hostsInMaintenance(clusterId)).toHaveLength(1);
  expect(await servers()).toBe(0);
  await succeed(operations['maintenance-leave'], { clusterId, host });
  expect(await hostsInMaintenance(clusterId)).toEqual([]);
  expect(await servers()).toBe(3);
  model.requireRows(await clients.read(RECOVERY_MS), model.newest);
});

test('a host that loses its files in maintenance is rebuilt, which ends the maintenance', async () => {
  await runProbe('readiness', clusterId, true);
  await succeed(operations['maintenance-enter'], { clusterId, host });
  await onHost(1, 'rm -rf /opt/dolphindb/server/clusterDemo/data');
  await succeed(operations['rebuild-host'], { clusterId, host });
  expect(await hostsInMaintenance(clusterId)).toEqual([]);
  expect(await servers()).toBe(3);
  model.requireRows(await clients.read(RECOVERY_MS), model.newest);
});
