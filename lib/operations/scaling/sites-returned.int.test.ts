import { beforeAll, expect, test } from 'vitest';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { releaseServices } from '@/lib/cluster/rollout/hold';
import { startAgent } from '@/lib/cluster/rollout/start-process';
import { stopController } from '@/lib/cluster/rollout/stop-process';
import { restoreBackup } from '@/lib/operations/metadata-backup/restore-backup';
import { getRunView } from '@/lib/runs/queries';
import { succeed } from '@/lib/testing/container-cluster';
import { askNode } from '@/lib/testing/data';
import { changeInterrupted, renumber, withRenumberableCluster } from '@/lib/testing/lost-address';
import { outcome } from '@/lib/testing/outcome';
import { setDoubts } from '@/lib/testing/rehearsal';
import { everywhere } from '@/lib/testing/sandbox';
import { changeSites, expectRows, runSites, writeRows } from '@/lib/testing/sites';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { admin, beginAccepting } from '@/lib/testing/world';
import { operate } from '../start-stop/operation';
import { recordSetup } from './record-setup';
import { recallFiles } from './replace-files';
import { setupView } from './view';

const cluster = withRenumberableCluster();
let move: { host: string; address: string };
let before: unknown;

/** The config files, and what Deck has recorded. */
const layout = async (): Promise<unknown> => [
  await everywhere('cd /opt/dolphindb/server/clusterDemo/config && cat *.cfg cluster.nodes'),
  (await resolveCluster(cluster.id)).spec,
  (await setupView(cluster.id)).half,
];

const onFirstNode = async (script: string): Promise<unknown> =>
  askNode((await resolveCluster(cluster.id)).hosts[0].address, 8802, script);

beforeAll(async () => {
  await setDoubts(['keepsRaftSites'], 3);
  before = await layout();
  move = await renumber(cluster.id, 1);
});

test('a group that ignores its files gets them back and serves as before, although Deck keeps stopping', async () => {
  const actions = [stopController, recallFiles, restoreBackup, recordSetup, startAgent];
  const run = await changeInterrupted(cluster.id, [move], actions, async (point) => {
    if (point !== 'begun restore-backup') return;
    const start = beginAccepting(operate('start'), { clusterId: cluster.id }, admin);
    expect(await outcome(start)).toBe('SETUP-SWITCHED');
  });
  expect(run).toMatchObject({ status: 'failed', error: { code: 'SETUP-SITES-RETURNED' } });
  expect(run.points).toEqual(
    expect.arrayContaining([
      'begun recall-files',
      'begun restore-backup',
      'begun record-setup',
      'restored start-agent',
    ]),
  );
  expect(run.error?.text.en).toMatch(
    /files and the controllers’ metadata.*run again: controller1, agent1, datanode1, controller3, agent3, datanode3\..*gone: controller2, agent2, datanode2\.$/,
  );
  expect((await getRunView(run.id)).canResume).toBe(false);
  expect(await layout()).toEqual(before);
  await expectRows(cluster.id, 1, move.host);
});

test('the metadata stays once a data node has run', async () => {
  const aliases = [1, 3].flatMap((n) => [`controller${n}`, `agent${n}`, `datanode${n}`]);
  const run = await changeInterrupted(cluster.id, [move], [releaseServices], async (point) => {
    if (point !== 'forward release-services') return;
    await succeed(operate('start'), { clusterId: cluster.id, aliases });
    await onFirstNode('database("dfs://later", VALUE, 1..2)');
  });
  expect(run.error?.text.en).toContain('kept the controllers’ present metadata');
  expect(await layout()).toEqual(before);
  await expectRows(cluster.id, 1, move.host);
  expect(await onFirstNode('existsDatabase("dfs://later")')).toBe(true);
});

test('with all addresses gone nothing starts, and the advice to add them again leads to the new ones', async () => {
  const addresses = [await renumber(cluster.id, 0), move, await renumber(cluster.id, 2)];
  const { error } = await runSites(cluster.id, {}, { addresses });
  expect(error?.text.en).toContain('No node runs.');
  expect(await layout()).toEqual(before);
  for (const [at, { host }] of addresses.entries()) await onHost(at, `ip addr replace ${host}/32 dev eth0`);
  await succeed(operate('start'), { clusterId: cluster.id });
  await changeSites(cluster.id, {}, { addresses });
  await writeRows(cluster.id);
  await expectRows(cluster.id, 2);
});
