// @needs hosts=0

import { beforeAll, expect, test } from 'vitest';
import { recordedState } from '@/lib/cluster/observe/recorded';
import { lintDraft } from '@/lib/cluster/records/lint-draft';
import { getCluster } from '@/lib/cluster/records/queries';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import type { UpdateDraftInput } from '@/lib/cluster/records/schemas';
import { forbids } from '@/lib/core/findings/finding';
import { mergeFindings } from '@/lib/core/findings/merge-findings';
import { addLicence } from '@/lib/inventory/licences/licences';
import { acceptUpload, registerDownload, registerImage } from '@/lib/inventory/packages/packages';
import { receiveFile } from '@/lib/inventory/packages/receive';
import { db } from '@/lib/platform/db/client';
import { Prisma } from '@/lib/platform/db/generated/client';
import { NO_OPTIONS } from '@/lib/testing/no-options';
import { layout, zipBytes } from '@/lib/testing/packages/zip';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { checkDraft } from './check-draft';
import { createDraft } from './create-draft';
import { sizedSpec } from './file/check';
import { deploy } from './operation';
import { fitMeasured, unmeasuredFindings } from './unmeasured';
import { updateDraft } from './update-draft';

const actor = { userName: 'anna' };
const GB = 1024 ** 3;
const facts = {
  gatheredAt: 0,
  hostname: 'h',
  addresses: [],
  os: { id: 'debian', version: '12', name: 'Debian 12' },
  kernel: '6.1.0',
  arch: 'x86_64',
  cores: 16,
  memory: { totalBytes: 64 * GB, availableBytes: 60 * GB, swapBytes: 0 },
  mounts: [],
  openFiles: { soft: 1_000_000, hard: 1_000_000 },
  clock: { offsetMs: 0, uncertaintyMs: 10, synchronised: true, timezone: 'UTC' },
  user: { name: 'ddb', uid: 1000, home: '/home/ddb' },
  root: 'yes',
  tools: [],
  listening: [],
  dolphindb: [],
  firewalls: [],
  directories: [],
};
const hostIds: string[] = [];

withDatabase();
beforeAll(async () => {
  const { id: credentialId } = await db().credential.create({
    data: { name: 'root', username: 'root', kind: 'key' },
  });
  for (const address of ['10.0.0.80', '10.0.0.81', '10.0.0.82'])
    hostIds.push((await db().host.create({ data: { name: address, address, credentialId, facts } })).id);
});

const licence = async (maxMemoryPerNodeGb: number) => {
  const sha256 = String(maxMemoryPerNodeGb);
  const limits = { maxNodes: 99, maxMemoryGb: 1, maxCores: 1 };
  const details = { maxMemoryPerNodeGb, maxCoresPerNode: 0 };
  const about = { fileName: 'a.lic', client: 'a', expiration: '2099-01-01', createdBy: 'anna', ...limits };
  return db().licence.create({ data: { ...about, sha256, details, content: Buffer.from('x') } });
};

const licenceText = (terms: string) => `${terms},0,-1,,1\n${Buffer.alloc(256).toString('base64')}\n`;
const wizard = { wizard: true };

async function packageWith(version: string, content: string | undefined): Promise<string> {
  const { 'server/dolphindb.lic': _, ...rest } = layout;
  const zip = Buffer.from(
    await zipBytes(content ? { ...rest, 'server/dolphindb.lic': { data: content } } : rest),
  );
  const received = await receiveFile(new Blob([zip]).stream(), zip.length);
  return acceptUpload(received, `DolphinDB_Linux64_V${version}.zip`, actor);
}

async function change(id: string, input: Partial<UpdateDraftInput>) {
  await updateDraft({ id, revision: (await getCluster(id)).revision, ...input }, actor, wizard);
  return getCluster(id);
}

test.each([
  ['2.00.14', undefined, /contains no licence/],
  ['2.00.15', licenceText('2020.01.01,8,2,3,Trial Users'), /expired on 2020-01-01/],
  ['2.00.16', 'rubbish', /is damaged/],
])('package %s has no usable licence, and Deck says why', async (version, content, why) => {
  const packageId = await packageWith(version, content);
  const id = await createDraft({ name: version, hostIds }, actor, wizard);
  expect((await getCluster(id)).licenceId).toBeUndefined();
  await expect(change(id, { packageId, packageLicence: true })).rejects.toMatchObject({
    code: 'LICENCE-NOT-IN-PACKAGE',
    text: { en: expect.stringMatching(why) },
  });
  await db().cluster.delete({ where: { id } });
});

test('the layout follows the package’s licence, the hosts and a later licence, until the user edits it', async () => {
  const measure = (total: number, free: number) => {
    const memory = { totalBytes: total * GB, availableBytes: free * GB, swapBytes: 0 };
    return db().host.updateMany({ data: { facts: { ...facts, memory } } });
  };
  await measure(3.7, 3.1);
  const id = await createDraft({ name: 'grows', hostIds: hostIds.slice(0, 1) }, actor, wizard);
  const sound = async (input: Partial<UpdateDraftInput>) => {
    const draft = await change(id, input);
    expect((await lintDraft(id)).filter(forbids)).toEqual([]);
    return draft;
  };
  const packageId = await packageWith('2.00.18', licenceText('2099.01.01,8,2,3,Trial Users'));
  expect(await sound({ packageId })).toMatchObject({ standalone: true, licenceId: expect.any(String) });
  expect(await sound({ hostIds })).toMatchObject({ ha: false, nodes: 5 });
  const byScript = await createDraft({ name: 'scripted', hostIds }, actor);
  expect((await getCluster(byScript)).licenceId).toBeUndefined();
  expect(await getCluster(byScript)).toMatchObject({ ha: true, nodes: 12 });

  await measure(64, 60);
  const bytes = Buffer.from(licenceText('2099.01.01,64,16,50,Bank'));
  const licenceId = await addLicence({ fileName: 'bank.lic', bytes }, actor);
  const { spec } = await sound({ licenceId });
  expect(spec.nodeSettings).toContainEqual({ name: 'maxMemSize', value: '21' });
  expect(await sound({ packageId })).toMatchObject({ ha: true, nodes: 12, licenceId });

  await sound({ spec: { ...spec, nodes: spec.nodes.slice(0, -1) } });
  expect(await change(id, { packageLicence: true })).toMatchObject({ ha: true, nodes: 11 });
  await db().cluster.deleteMany();
});

test('a draft’s settings are sized for its hosts and then for its licence, but values that the user entered are kept', async () => {
  const id = await createDraft({ name: 'fits', hostIds }, actor);
  const memory = async () =>
    (await getCluster(id)).spec.nodeSettings.find(({ name }) => name === 'maxMemSize')?.value;
  // (60 GB × 0.85 − 7.2 GB for controller and agent) / 2 nodes
  expect(await memory()).toBe('21');

  let { revision } = await getCluster(id);
  revision = await updateDraft({ id, revision, licenceId: (await licence(8)).id }, actor);
  expect(await memory()).toBe('6');

  const { spec } = await getCluster(id);
  const typed = spec.nodeSettings.map((s) => (s.name === 'maxMemSize' ? { ...s, value: '4' } : s));
  revision = await updateDraft({ id, revision, spec: { ...spec, nodeSettings: typed } }, actor);
  await updateDraft({ id, revision, licenceId: (await licence(16)).id }, actor);
  expect(await memory()).toBe('4');
});

test('a draft switches to a container layout when an image is chosen, and back when a package is chosen', async () => {
  const id = await createDraft({ name: 'contained', hostIds }, actor);
  const chosen = async (packageId: string) => {
    const { revision } = await getCluster(id);
    await updateDraft({ id, revision, packageId }, actor);
    const { containerized, installations } = await resolveCluster(id);
    return [containerized, installations[1]?.agent?.start?.service];
  };
  expect(await chosen(await registerImage({ image: 'v3.00.5' }, actor))).toEqual([true, 'agent']);
  expect(await chosen(await registerDownload({ version: '3.00.5' }, actor))).toEqual([undefined, undefined]);
  const again = registerImage({ image: 'dolphindb/dolphindb:v3.00.5' }, actor);
  await expect(again).rejects.toMatchObject({ code: 'PACKAGE-EXISTS' });
});

test('the deploy review shows a low open-files limit once for all hosts, without asking for consent', async () => {
  const clusterId = await createDraft({ name: 'limited', hostIds }, actor);
  const choose = async (packageId: string) =>
    updateDraft({ id: clusterId, revision: (await getCluster(clusterId)).revision, packageId }, actor);
  await choose(await registerDownload({ version: '3.00.4' }, actor));
  const low = { ...facts, openFiles: { soft: 1024, hard: 4096 } };
  await db().host.updateMany({ where: { id: { in: hostIds.slice(0, 2) } }, data: { facts: low } });
  const warnings = async (until: 'start' | 'download') => {
    const { findings } = await deploy.gatherFacts(await resolveCluster(clusterId), {
      clusterId,
      until,
      options: NO_OPTIONS,
    });
    return findings.filter(({ rule }) => rule === 'V-RES-12');
  };
  const found = await warnings('start');
  expect(mergeFindings(found)).toMatchObject([
    { severity: 'warning', host: '10.0.0.80', similar: [{ host: '10.0.0.81' }] },
  ]);
  expect(found.filter((each) => forbids(each) || each.accept)).toEqual([]);
  expect(await warnings('download')).toEqual([]);

  // Running nodes have their launcher's limit, which Health reports.
  await db().cluster.update({ where: { id: clusterId }, data: { deployedAt: new Date() } });
  expect((await lintDraft(clusterId)).map(({ rule }) => rule)).not.toContain('V-RES-12');
  await db().cluster.update({ where: { id: clusterId }, data: { deployedAt: null } });

  // The container engine sets its own limit.
  await choose(await registerImage({ image: 'v3.00.4' }, actor));
  expect(await warnings('start')).toEqual([]);
});

test.each(['abc', '3.00.4_GPU'])(
  'the typed version %s is rejected without mention of a file',
  async (version) => {
    await expect(registerDownload({ version }, actor)).rejects.toMatchObject({
      code: 'PACKAGE-NAME',
      text: { en: 'This is not a DolphinDB version number.' },
    });
  },
);

test('standalone servers on one host get their own port and directory, and move with their host', async () => {
  const draft = async (name: string) =>
    getCluster(await createDraft({ name, hostIds: hostIds.slice(0, 1), standalone: true }, actor));
  const first = await draft('solo');
  const { id, revision, spec, installDir } = await draft('second');
  expect(first.spec.nodes).toMatchObject([{ role: 'single', port: 8848, settings: { maxMemSize: '51' } }]);
  expect(spec.nodes).toMatchObject([{ alias: 'local8858', port: 8858 }]);
  expect(installDir).not.toBe(first.installDir);
  await updateDraft({ id, revision, hostIds: hostIds.slice(1, 2) }, actor);
  expect((await getCluster(id)).spec.nodes).toEqual([{ ...spec.nodes[0], host: '10.0.0.81' }]);
});

test('a standalone draft rejects a second host and an image, and stays as it was', async () => {
  const id = await createDraft({ name: 'alone', hostIds: hostIds.slice(2), standalone: true }, actor);
  const before = await getCluster(id);
  const { revision } = before;
  const packageId = await registerImage({ image: 'v3.00.3' }, actor);
  await expect(updateDraft({ id, revision, hostIds }, actor)).rejects.toMatchObject({
    code: 'DRAFT-STANDALONE-HOSTS',
  });
  await expect(updateDraft({ id, revision, packageId }, actor)).rejects.toMatchObject({
    code: 'DRAFT-STANDALONE-IMAGE',
  });
  expect(await getCluster(id)).toEqual(before);
});

test('the review warns of what step 3 warned of', async () => {
  const id = await createDraft({ name: 'agreeing', hostIds }, actor);
  const { spec } = await change(id, { packageId: await packageWith('3.00.2.6', undefined) });
  const edited = { ...spec, agentSettings: { ...spec.agentSettings, lanCluster: '1' } };
  // The review of a deployed cluster contacts no host.
  await db().cluster.update({ where: { id }, data: { spec: edited, deployedAt: new Date() } });
  const warnings = (await checkDraft(id, edited)).findings.filter(({ severity }) => severity === 'warning');
  expect(warnings.map(({ rule }) => rule)).toEqual(
    expect.arrayContaining(['V-NET-01', 'DEPLOY-SHUTDOWN-BUG']),
  );
  const input = { clusterId: id, until: 'start' as const };
  const { findings } = await deploy.gatherFacts(await resolveCluster(id), input, await recordedState(id));
  expect(findings).toEqual(expect.arrayContaining(warnings));
});

test('a licence alone sizes nothing, and the draft is sized once its hosts are measured', async () => {
  await db().host.updateMany({ data: { facts: Prisma.DbNull } });
  const id = await createDraft({ name: 'unmeasured', hostIds }, actor, wizard);
  const values = async () => {
    const { nodeSettings } = (await getCluster(id)).spec;
    return ['maxMemSize', 'workerNum'].map((name) => nodeSettings.find((each) => each.name === name)?.value);
  };
  const untouched = await values();
  const { spec } = await change(id, { licenceId: (await licence(512)).id });
  expect(await values()).toEqual(untouched);
  expect(await unmeasuredFindings(id)).toMatchObject([
    { severity: 'error', message: { en: expect.stringContaining('10.0.0.80, 10.0.0.81, 10.0.0.82') } },
  ]);
  await expect(sizedSpec(spec, ['nodeSettings.maxMemSize'], {})).rejects.toMatchObject({
    code: 'DEPLOY-UNMEASURED',
  });

  const nodeSettings = spec.nodeSettings.map((each) =>
    each.name === 'workerNum' ? { ...each, value: '3' } : each,
  );
  await change(id, { spec: { ...spec, nodeSettings } });
  await db().host.updateMany({ data: { facts } });
  // Their memory limits would count against the hosts.
  await db().cluster.deleteMany({ where: { id: { not: id } } });
  await fitMeasured(id);
  expect(await values()).toEqual(['21', '3']);
  expect(await unmeasuredFindings(id)).toEqual([]);
});
