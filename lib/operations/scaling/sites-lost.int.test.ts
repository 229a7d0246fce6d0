import { expect, test } from 'vitest';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { driftReport } from '@/lib/cluster/revisions/drift';
import { holdServices, releaseServices } from '@/lib/cluster/rollout/hold';
import { startController } from '@/lib/cluster/rollout/start-process';
import { forbids, isHazard } from '@/lib/core/findings/finding';
import { takeBackup } from '@/lib/operations/metadata-backup/take-backup';
import { succeed } from '@/lib/testing/container-cluster';
import { changeInterrupted, renumber, withRenumberableCluster } from '@/lib/testing/lost-address';
import { changeSites, expectRows, sitesInput, writeRows } from '@/lib/testing/sites';
import { fault } from '@/lib/testing/ssh/sandbox';
import { review } from '../operation';
import { operate } from '../start-stop/operation';
import { awaitGroup } from './await-group';
import { nodes } from './operation';
import { recordSetup } from './record-setup';
import { replaceFiles } from './replace-files';

const cluster = withRenumberableCluster();
let writes = 1;

async function expectWorking(moves: { address: string }[]): Promise<void> {
  const { hosts } = await resolveCluster(cluster.id);
  expect(hosts.map(({ address }) => address)).toEqual(expect.arrayContaining(moves.map((to) => to.address)));
  await writeRows(cluster.id);
  await expectRows(cluster.id, ++writes);
  expect((await driftReport(cluster.id)).items).toEqual([]);
}

test('one host is renumbered under its running nodes', async () => {
  const addresses = [await renumber(cluster.id, 1)];
  const { findings } = await review(nodes, await sitesInput(cluster.id, {}, { addresses }));
  expect(findings.filter(forbids)).toEqual([]);
  expect(findings.filter(isHazard).map(({ rule }) => rule)).toContain('SETUP-SITES-RAFT');
  await changeSites(cluster.id, {}, { addresses });
  await expectWorking(addresses);
});

test('a majority is renumbered and rebooted, and needs one change for both hosts', async () => {
  const addresses = [await renumber(cluster.id, 0), await renumber(cluster.id, 2)];
  for (const kind of ['stop', 'start']) await Promise.all([0, 2].map((host) => fault(host, kind)));
  const { findings } = await review(nodes, await sitesInput(cluster.id, {}, { addresses: [addresses[0]] }));
  expect(findings.filter(forbids)).not.toEqual([]);
  await changeSites(cluster.id, {}, { addresses });
  await expectWorking(addresses);
});

test('all hosts of a stopped cluster are renumbered, although Deck keeps stopping', async () => {
  await succeed(operate('stop'), { clusterId: cluster.id });
  const addresses = [];
  for (const host of [0, 1, 2]) addresses.push(await renumber(cluster.id, host));
  const actions = [
    holdServices,
    takeBackup,
    replaceFiles,
    recordSetup,
    releaseServices,
    startController,
    awaitGroup,
  ];
  const { status, error, points } = await changeInterrupted(cluster.id, addresses, actions);
  expect({ status, error }).toEqual({ status: 'succeeded', error: undefined });
  expect(points).toHaveLength(actions.length);
  await expectWorking(addresses);
});
