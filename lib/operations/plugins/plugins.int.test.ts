// @needs hosts=2

import { readFileSync, rmSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { clusterPlugins } from '@/lib/cluster/plugins/inventory';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { packagePath } from '@/lib/inventory/packages/receive';
import { addPluginFile } from '@/lib/inventory/plugins/store';
import { dryRun, review } from '@/lib/operations/operation';
import { db } from '@/lib/platform/db/client';
import { registerAction } from '@/lib/runs/registry';
import { resumeRun } from '@/lib/runs/resume';
import { apply, changeOf, id, view, withDeployed } from '@/lib/testing/configured';
import { sandboxVersion, sha256 } from '@/lib/testing/packages';
import { feedFiles, feedZip } from '@/lib/testing/packages/plugin-zip';
import { zipBytes } from '@/lib/testing/packages/zip';
import { uploadFile } from '@/lib/testing/plugins';
import { anna, ended } from '@/lib/testing/runs/plans';
import { everywhere, sandboxSpec } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { databaseFiles } from '@/lib/testing/test-database';
import { beginAccepting, cancelAt, giveProgram, logOf } from '@/lib/testing/world';
import { placePluginFiles } from './actions';
import { installPlugin } from './install';
import { revertPlugin } from './revert';

const server = '/opt/dolphindb/server';
const home = `${server}/clusterDemo/data/datanode1`;
const feed = `${server}/plugins/feed`;
const build = (number: number): string => `${sandboxVersion.split('.').slice(0, 3).join('.')}.${number}`;

// The compute node keeps using the first host’s shared plugins once datanode1 has its own.
withDeployed(sandboxSpec({ controllers: 1, computeNodes: 1 }));
beforeAll(() => giveProgram(id));

const uploaded = async (name: string, content: string | Buffer) => ({
  clusterId: id,
  fileId: await uploadFile(id, name, content),
});
const undoing = (installRunId: string) => ({ clusterId: id, installRunId });
const rules = async (reviewed: Promise<{ findings: Finding[] }>): Promise<string[]> =>
  (await reviewed).findings.filter((each) => forbids(each) || each.accept).map(({ rule }) => rule);
const versions = async (dir = feed): Promise<string> =>
  [...new Set(await everywhere(`head -1 ${dir}/PluginFeed.txt | cut -d, -f3`))].join();

async function succeeds(begun: Promise<string> | string): Promise<string> {
  const { id: runId, status, error } = await ended(await begun);
  expect({ status, error }).toEqual({ status: 'succeeded' });
  return runId;
}

let first: string;

test('blocks a plugin for another release or processor, and an oversized upload before reading it', async () => {
  const input = await uploaded('feed.zip', await feedZip('1.30.22', '', process.arch === 'arm64' ? 62 : 183));
  expect(await rules(review(installPlugin, input))).toEqual(['PLUGIN-VERSION', 'PLUGIN-BUILD']);
  const request = new Request('http://localhost', {
    method: 'POST',
    body: 'x',
    headers: { 'content-length': '2000000000' },
  });
  await expect(addPluginFile(request, id, 'a.zip', anna)).rejects.toMatchObject({ code: 'TOO-LARGE' });
  expect(request.bodyUsed).toBe(false);
});

test('installs a plugin where each node looks, also after its zip was lost and uploaded again', async () => {
  await onHost(0, `mkdir ${home}/plugins`);
  const zip = await zipBytes({
    ...feedFiles(build(1), '行情 插件/'),
    '行情 插件/.DS_Store': {},
    '__MACOSX/._x': {},
  });
  const input = await uploaded('feed.zip', zip);
  rmSync(packagePath(`${sha256(zip)}.zip`));
  expect(await uploaded('feed.zip', zip)).toEqual(input);
  first = await succeeds(beginAccepting(installPlugin, input, anna));
  expect(await versions()).toBe(build(1));
  expect(await onHost(0, `LC_ALL=C ls -A ${home}/plugins/feed`)).toBe('PluginFeed.txt\nlibPluginFeed.so');
  expect(await rules(review(revertPlugin, undoing(first)))).toEqual(['PLUGIN-REMOVED']);
});

test('an interrupted replacement resumes, never writes into the old library, keeps settings and reverts', async () => {
  await onHost(
    1,
    `echo mine | tee ${feed}/feed.ini ${feed}/sdk.ini; ln ${feed}/libPluginFeed.so /opt/dolphindb/mapped`,
  );
  cancelAt(placePluginFiles);
  const runId = await beginAccepting(
    installPlugin,
    await uploaded('feed.zip', await zipBytes({ ...feedFiles(build(2), ''), 'sdk.ini': {} })),
    anna,
  );
  await ended(runId).finally(() => registerAction(placePluginFiles));
  expect(await versions()).toBe(build(1));
  // As if the host had lost power between the two renames.
  await onHost(1, `cd ${server}/plugins && mv feed .feed.deck-old-1 && mkdir .feed.deck-new`);
  await resumeRun({ runId, actor: anna });
  await succeeds(runId);
  expect(await versions()).toBe(build(2));
  expect(await logOf(runId)).toContain('The zip also replaces sdk.ini.');
  expect(await onHost(1, `cat ${feed}/feed.ini; tail -c +4097 /opt/dolphindb/mapped`)).toBe(
    `mine\n${build(1)}`,
  );
  expect(await onHost(1, `ls -A ${server}/plugins`)).not.toContain('.deck');

  await onHost(1, `echo later > ${feed}/feed.ini`);
  expect(await rules(review(revertPlugin, undoing(runId)))).toEqual(['PLUGIN-CHANGED-SINCE']);
  await succeeds(beginAccepting(revertPlugin, undoing(runId), anna));
  expect(await versions()).toBe(build(1));
  expect(await onHost(1, 'cat /opt/dolphindb/.deck/plugins/*/*/replaced-*/feed.ini')).toBe('later');
  expect(await rules(review(revertPlugin, undoing(runId)))).toEqual(['PLUGIN-NOTHING-TO-REVERT']);
});

test('a module goes below its namespace, asks about a linked directory, and a revert removes it', async () => {
  await onHost(
    0,
    `mkdir -p /opt/shared-modules ${server}/modules && ln -s /opt/shared-modules ${server}/modules/desk`,
  );
  const input = await uploaded('a.dos', 'module desk::quotes\n');
  expect(await rules(review(installPlugin, input))).toEqual(['PLUGIN-OUTSIDE']);
  const runId = await succeeds(beginAccepting(installPlugin, input, anna));
  expect(await everywhere(`ls -A ${server}/modules/desk/`)).toEqual(['quotes.dos', 'quotes.dos']);
  await succeeds(beginAccepting(revertPlugin, undoing(runId), anna));
  expect(await everywhere(`ls -A ${server}/modules/desk/`)).toEqual(['', '']);
  await onHost(0, `rm -r /opt/shared-modules ${server}/modules/desk`);
});

test('asks before it changes an installation that another cluster runs from', async () => {
  const { hostId, dir, number } = await db().installation.findFirstOrThrow();
  const other = await db().cluster.create({
    data: {
      name: 'other',
      spec: {},
      createdBy: 'anna',
      deployedAt: new Date(),
      installations: { create: { hostId, dir, number } },
    },
  });
  const found = await rules(review(installPlugin, await uploaded('a.dos', 'module ta\n')));
  await db().cluster.delete({ where: { id: other.id } });
  expect(found).toEqual(['PLUGIN-SHARED']);
});

test('a script’s password reaches only the node’s file, and the plugin that it loads cannot be reverted away', async () => {
  const text = 'password = "Planted-7f3Jade"\nloadPlugin("feed")';
  const input = { ...(await uploaded('startup.dos', text)), aliases: ['datanode1'] };
  await onHost(0, `touch ${server}/startup.dos`);
  expect(await rules(review(installPlugin, input))).toEqual(['PLUGIN-SCRIPT-SHARED']);
  await onHost(0, `rm ${server}/startup.dos`);
  const runId = await succeeds(beginAccepting(installPlugin, input, anna));
  expect(await onHost(0, `stat -c %a ${home}/startup.dos; cat ${home}/startup.dos`)).toBe(`600\n${text}`);
  const shown = JSON.stringify([
    await dryRun(installPlugin, input),
    await clusterPlugins(await resolveCluster(id)),
  ]);
  const { DECK_DATA, DECK_DATABASE_URL } = process.env;
  const stored = (await databaseFiles({ DECK_DATA, DECK_DATABASE_URL }))
    .map((file) => readFileSync(file, 'latin1'))
    .join();
  expect(stored.includes('startup.dos')).toBe(true);
  for (const secret of ['Planted-7f3Jade', btoa(text)]) expect((shown + stored).includes(secret)).toBe(false);
  expect(await rules(review(revertPlugin, undoing(first)))).toContain('PLUGIN-STILL-NEEDED');
  expect(await rules(review(revertPlugin, undoing(runId)))).toContain('PLUGIN-NO-LONGER-LOADED');

  await apply(changeOf(await view(), 'cluster.cfg', 'datanode2.preloadModules', 'plugins::feed'));
  expect(await rules(review(installPlugin, { ...input, aliases: ['datanode2'] }))).toEqual([
    'PLUGIN-LOADED-TWICE',
  ]);
});
