import { beforeAll, expect, test, vi } from 'vitest';
import { clusterPlugins } from '@/lib/cluster/plugins/inventory';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { setBackupStore } from '@/lib/operations/metadata-backup/backup-store';
import { backupRecords } from '@/lib/operations/metadata-backup/store';
import { review } from '@/lib/operations/operation';
import { continueUpgrade } from '@/lib/operations/upgrade/continue';
import { upgrade } from '@/lib/operations/upgrade/operation';
import { rollback } from '@/lib/operations/upgrade/rollback';
import { db } from '@/lib/platform/db/client';
import { registerAction } from '@/lib/runs/registry';
import { apply, changeOf, id, view, withDeployed } from '@/lib/testing/configured';
import { succeed } from '@/lib/testing/container-cluster';
import { buildPackage, packageOf, sandboxVersion } from '@/lib/testing/packages';
import { feedZip } from '@/lib/testing/packages/plugin-zip';
import { uploadFile } from '@/lib/testing/plugins';
import { anna, ended } from '@/lib/testing/runs/plans';
import { everywhere, sandboxSpec } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { beginAccepting, giveProgram } from '@/lib/testing/world';
import { stagePluginFiles } from './actions';
import { stagedPath } from './commands';
import { installPlugin } from './install';

// A new release needs new plugins, and only a release without a published level can be rolled to.
vi.mock('@/lib/operations/upgrade/checks/compatibility.json', () => ({
  default: { levels: [], rules: [], releases: [] },
}));

const home = '/opt/dolphindb/server/clusterDemo/data/datanode1';
const build = (number: number): string => `${sandboxVersion.split('.').slice(0, 3).join('.')}.${number}`;
const uploaded = async (name: string, content: string | Buffer) => ({
  clusterId: id,
  fileId: await uploadFile(id, name, content),
});
const rules = async (reviewed: Promise<{ findings: Finding[] }>): Promise<string[]> =>
  (await reviewed).findings.filter((each) => forbids(each) || each.accept).map(({ rule }) => rule);

withDeployed(sandboxSpec());
// datanode1 loads its own copy of the plugin in a script, and datanode2 preloads the one beside the binaries.
beforeAll(async () => {
  await giveProgram(id);
  await onHost(0, `mkdir ${home}/plugins`);
  await succeed(installPlugin, await uploaded('feed.zip', await feedZip(build(1))));
  const script = await uploaded('startup.dos', 'loadPlugin("feed")');
  await succeed(installPlugin, { ...script, aliases: ['datanode1'] });
  await apply(changeOf(await view(), 'cluster.cfg', 'datanode2.preloadModules', 'plugins::feed'));
});

async function upgradeTo(version: string) {
  buildPackage(version);
  const { id: packageId, fileName, sha256: hash = null } = packageOf(version);
  await db().package.create({
    data: { id: packageId, fileName, version, source: 'upload', sha256: hash, createdBy: 'anna' },
  });
  return { clusterId: id, packageId, method: 'rolling' } as const;
}

test('an upgrade of the fourth version number asks nothing about plugins', async () => {
  expect((await rules(review(upgrade, await upgradeTo(build(9))))).join()).not.toContain('PLUGIN');
});

test('a rolling upgrade waits for a plugin that the package lacks, and a rollback restores one outside the binaries', async () => {
  setBackupStore(backupRecords);
  const input = await upgradeTo('2.00.12.1');
  expect(await rules(review(upgrade, input))).toContain('UPGRADE-PLUGIN-MISSING');
  await onHost(0, `mv ${home}/startup.dos ${home}/aside`);
  const pids = await everywhere('pgrep -f "mode [c]ontroller"');
  expect((await ended(await beginAccepting(upgrade, input, anna))).error?.code).toBe(
    'UPGRADE-PLUGIN-NOT-SHIPPED',
  );
  expect(await everywhere('pgrep -f "mode [c]ontroller"')).toEqual(pids);
  await onHost(0, `mv ${home}/aside ${home}/startup.dos`);

  await uploaded('feed.zip', await feedZip('2.00.12'));
  const which = { clusterId: id, upgradeId: (await db().upgrade.findFirstOrThrow()).id };
  const loaded = async (): Promise<string[]> =>
    (await clusterPlugins(await resolveCluster(id))).nodes.flatMap(({ alias, loaded: all, files }) =>
      all?.length ? [`${alias} ${files?.installed.find(({ name }) => name === 'feed')?.version}`] : [],
    );
  const listening = () => everywhere(`ss -Hltnp | grep ':880' | grep -oP 'pid=\\d+' | sort -u`);
  const before = await listening();
  registerAction({
    ...stagePluginFiles,
    async apply(ctx, args) {
      await stagePluginFiles.apply(ctx, args);
      await (await ctx.connect(ctx.step.hostId)).exec(`rm -r ${stagedPath(args, args.targets[0])}`, {
        timeoutMs: 10_000,
      });
    },
  });
  const { error } = await ended(await beginAccepting(continueUpgrade, which, anna));
  registerAction(stagePluginFiles);
  expect([error?.code, await listening()]).toEqual(['UPGRADE-NOT-STAGED', before]);

  await succeed(continueUpgrade, which);
  expect(await loaded()).toEqual(['datanode1 2.00.12', 'datanode2 2.00.12']);
  await succeed(rollback, { ...which, keepMetadata: false });
  expect(await loaded()).toEqual([`datanode1 ${build(1)}`, `datanode2 ${build(1)}`]);
});
