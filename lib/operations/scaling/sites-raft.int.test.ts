import { beforeAll, expect, test } from 'vitest';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { driftReport } from '@/lib/cluster/revisions/drift';
import { registerAction } from '@/lib/runs/registry';
import { succeed } from '@/lib/testing/container-cluster';
import { addresses, sandboxSpec } from '@/lib/testing/sandbox';
import {
  changeSites,
  dropAddress,
  expectRows,
  runSites,
  secondAddress,
  writeRows,
} from '@/lib/testing/sites';
import { fault } from '@/lib/testing/ssh/sandbox';
import { cancelAt, deployCluster, withNodesWorld } from '@/lib/testing/world';
import { services } from '../services/operation';
import { operate } from '../start-stop/operation';
import { compareContents } from './compare-contents';
import { leaveSites } from './site-actions';

const [, two = ''] = addresses;
let second: string;
let id: string;

const sites = async (): Promise<string[]> =>
  (await resolveCluster(id)).spec.nodes.map(({ alias, host, port }) => `${alias} ${host}:${port}`).sort();

withNodesWorld(() => dropAddress(1, second));
beforeAll(async () => {
  second = await secondAddress(1);
  const spec = sandboxSpec();
  spec.hosts = spec.hosts.map((host) => ({ ...host, publicName: host.address }));
  id = await deployCluster('raft', '/opt/dolphindb', spec);
  await succeed(services('install'), { clusterId: id });
  await writeRows(id);
});

test('a change is reverted although the controllers never ran at their new ports', async () => {
  const before = await sites();
  cancelAt(leaveSites);
  const { id: runId } = await runSites(id, { controller1: 8810, controller2: 8810 });
  registerAction(leaveSites);
  await changeSites(id, {}, { undoes: runId });
  expect(await sites()).toEqual(before);
  await expectRows(id);
});

test('a revert after further writes goes through the Raft group, and keeps the rows', async () => {
  const before = await sites();
  cancelAt(compareContents);
  const { id: runId } = await runSites(id, { controller1: 8810, controller2: 8810 });
  registerAction(compareContents);
  await writeRows(id);
  await changeSites(id, {}, { undoes: runId });
  expect(await sites()).toEqual(before);
  await expectRows(id, 2);
});

test('a controller, a data node and a host get other sites, and every row survives a reboot', async () => {
  await changeSites(
    id,
    { controller3: 8820, datanode1: 8822 },
    { addresses: [{ host: two, address: second }] },
  );
  expect(await sites()).toEqual(
    expect.arrayContaining([
      `controller2 ${second}:8800`,
      `controller3 ${addresses[2]}:8820`,
      `datanode1 ${addresses[0]}:8822`,
    ]),
  );
  expect((await driftReport(id)).items).toEqual([]);
  for (const kind of ['stop', 'start']) await Promise.all([0, 1, 2].map((host) => fault(host, kind)));
  await succeed(operate('start'), { clusterId: id });
  await expectRows(id, 2);
});
