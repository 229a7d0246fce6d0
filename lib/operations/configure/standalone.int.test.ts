// @needs hosts=1

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { handleApi } from '@/lib/api/handle';
import { clusterPlugins } from '@/lib/cluster/plugins/inventory';
import { preloadChange } from '@/lib/cluster/plugins/preload';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { checkDrift } from '@/lib/cluster/revisions/drift';
import { listRevisions, revertTo } from '@/lib/cluster/revisions/history';
import { refreshRestartMarks, restartMarks } from '@/lib/cluster/revisions/restart-marks';
import { configView } from '@/lib/cluster/revisions/view';
import type { ConfigChange } from '@/lib/core/config/document';
import { probeReadiness } from '@/lib/health/probes/readiness';
import { shownCluster } from '@/lib/operations/shared/mask-secrets';
import { db } from '@/lib/platform/db/client';
import { addToken } from '@/lib/testing/access/api';
import { changeOf } from '@/lib/testing/configured';
import { askNode } from '@/lib/testing/data';
import { sandboxVersion } from '@/lib/testing/packages';
import { feedZip } from '@/lib/testing/packages/plugin-zip';
import { uploadFile } from '@/lib/testing/plugins';
import { anna, ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { deployStandalone } from '@/lib/testing/standalone';
import { databaseFiles } from '@/lib/testing/test-database';
import { beginAccepting, giveProgram, logOf, withWorld } from '@/lib/testing/world';
import { review } from '../operation';
import { installPlugin } from '../plugins/install';
import { operate } from '../start-stop/operation';
import { adoptDrift } from './adopt-drift';
import { configure } from './operation';
import { restoreDrift } from './restore-drift';

const SERVER = '/opt/dolphindb/server';
const FILE = `${SERVER}/dolphindb.cfg`;
let clusterId = '';

withWorld();
beforeAll(async () => {
  clusterId = await deployStandalone();
  await giveProgram(clusterId);
});

const view = () => configView(clusterId, { fresh: true });
const edit = async (name: string, value: string, more: Partial<ConfigChange> = {}) =>
  changeOf(await view(), 'dolphindb.cfg:local8848', name, value, { clusterId, ...more });
const apply = (change: ConfigChange) => succeeds(beginAccepting(configure, change, anna));

async function succeeds(begun: Promise<string>): Promise<void> {
  const { id, status, error } = await ended(await begun);
  expect({ status, error }).toEqual({ status: 'succeeded' });
  expect(await logOf(id)).not.toMatch(/leader|controller|agent/i);
}

async function marked(): Promise<string[]> {
  await refreshRestartMarks(clusterId);
  return (await restartMarks(clusterId)).map(({ alias }) => alias);
}

test('drift is adopted or restored, and no change separates the server from its data', async () => {
  await onHost(0, `sed -i 's/^localSite=[^:]*/localSite=localhost/' ${FILE}`);
  await adoptDrift({ clusterId, note: '' }, anna);
  expect((await resolveCluster(clusterId)).spec.nodes).toMatchObject([{ host: addresses[0] }]);
  await onHost(0, `sed -i 's/:local8848/:other/' ${FILE}`);
  await expect(adoptDrift({ clusterId, note: '' }, anna)).rejects.toMatchObject({ code: 'CONFIG-IDENTITY' });
  await apply(await restoreDrift({ clusterId }, 'en'));
  expect(await checkDrift(clusterId)).toMatchObject({ items: [], problems: [] });
  const blockers = async (name: string, value: string) =>
    (await review(configure, await edit(name, value))).findings.filter(
      ({ severity }) => severity === 'error',
    );
  expect(await blockers('localSite', 'localhost:8900:local8848')).toMatchObject([
    { rule: 'CONFIG-IDENTITY' },
  ]);
  expect(await blockers('dfsMetaDir', '/srv/meta')).toMatchObject([
    { rule: 'START-DATA-MISSING', seen: expect.stringMatching(/^dfsMetaDir: .* → \/srv\/meta$/) },
  ]);
  const storage = `${SERVER}/local8848/storage`;
  expect(await blockers('volumes', `${storage},/srv/more`)).toEqual([]);
  expect(await blockers('volumes', `/srv/more,${storage}`)).toMatchObject([
    { rule: 'START-DATA-MISSING', seen: expect.stringMatching(/^chunkMetaDir: /) },
  ]);
});

test('a new volume that holds files needs a confirmation, but the server’s own does not', async () => {
  await onHost(0, 'mkdir -p /tmp/theirs && touch /tmp/theirs/rows && ln -s theirs /tmp/linked');
  const { findings } = await review(
    configure,
    await edit('volumes', `${SERVER}/local8848/storage,/tmp/linked`),
  );
  await onHost(0, 'rm -r /tmp/theirs /tmp/linked');
  expect(findings.filter(({ rule }) => rule === 'DEPLOY-DATA-EXISTS')).toMatchObject([
    { accept: 'answer', message: { en: expect.stringContaining('/tmp/linked') } },
  ]);
});

test('a new volume that cannot be created needs a confirmation before any restart', async () => {
  const { findings } = await review(
    configure,
    await edit('volumes', `${SERVER}/local8848/storage,/etc/passwd/v,/tmp/new/v`),
  );
  expect(findings.filter(({ rule }) => rule === 'V-PTH-15')).toMatchObject([
    { accept: 'answer', message: { en: expect.stringContaining('/etc/passwd/v') } },
  ]);
});

test('a missing plugin that is preloaded by hand is found before a restart', async () => {
  await onHost(0, `cp ${FILE} /tmp/before.cfg; printf '\\npreloadModules=plugins::ghost\\n' >> ${FILE}`);
  const { findings } = await review(operate('restart'), { clusterId });
  const { problems } = await probeReadiness(clusterId, { full: true });
  await onHost(0, `cat /tmp/before.cfg > ${FILE}`);
  expect(findings.map(({ rule }) => rule)).toContain('WORK-PLUGIN-FILES');
  expect(problems).toMatchObject([{ seen: expect.stringContaining('WORK-PLUGIN-FILES') }]);
});

test('a secret is encrypted and masked, and the server is marked for a restart', async () => {
  const secret = 'Planted-7c1Jade';
  await apply(await edit('s3SecretAccessKey', secret));
  expect(await onHost(0, `cat ${FILE}`)).toContain(secret);
  expect(await marked()).toEqual(['local8848']);
  expect((await shownCluster(clusterId)).spec.nodes[0]?.settings?.s3SecretAccessKey).toBe('***');
  const { DECK_DATA = '', DECK_DATABASE_URL } = process.env;
  const stored = (await databaseFiles({ DECK_DATA, DECK_DATABASE_URL }))
    .map((file) => readFileSync(file, 'latin1'))
    .join();
  expect([stored.includes('s3SecretAccessKey'), stored.includes(secret)]).toEqual([true, false]);
});

test('a plugin, a module and a script are installed, and preloading restarts with downtime', async () => {
  const files = {
    'feed.zip': await feedZip(sandboxVersion),
    'a.dos': 'module desk\n',
    'startup.dos': 'x = 1\n',
  };
  for (const [name, content] of Object.entries(files))
    await succeeds(
      beginAccepting(installPlugin, { clusterId, fileId: await uploadFile(clusterId, name, content) }, anna),
    );
  expect(await onHost(0, `cd ${SERVER} && cat modules/desk.dos startup.dos`)).toBe('module desk\nx = 1');
  const nodes = async () => (await clusterPlugins(await resolveCluster(clusterId))).nodes;
  const { documents } = preloadChange('feed', await nodes(), await view());
  const change: ConfigChange = { clusterId, documents, note: '', restart: 'rolling' };
  expect((await review(configure, change)).findings).toMatchObject([{ rule: 'OPERATE-DOWNTIME' }]);
  await apply(change);
  expect(await nodes()).toMatchObject([{ loaded: [{ name: 'feed' }] }]);
  expect(await marked()).toEqual([]);
});

test('a plugin that would stop the server from starting is a hazard to save, and to start with', async () => {
  const rules = async (...args) => (await review(...args)).findings.map(({ rule }) => rule);
  const mistyped = await edit('preloadModules', 'plugins::fed');
  expect(await rules(configure, mistyped)).toEqual(['WORK-PLUGIN-FILES']);
  await apply(mistyped);
  expect(await rules(configure, await edit('maxConnections', '77'))).toEqual([]);
  await succeeds(beginAccepting(operate('stop'), { clusterId }, anna));
  expect(await rules(operate('start'), { clusterId })).toContain('WORK-PLUGIN-FILES');
  const { problems } = await probeReadiness(clusterId, { full: true });
  expect(problems).toMatchObject([{ seen: expect.stringContaining('WORK-PLUGIN-FILES') }]);
  const corrected = await edit('preloadModules', 'plugins::feed');
  expect(await rules(configure, corrected)).toEqual([]);
  await apply(corrected);
  expect(await rules(operate('start'), { clusterId })).toEqual([]);
  await succeeds(beginAccepting(operate('start'), { clusterId }, anna));
});

test('a value that is set online needs no restart', async () => {
  await apply(await edit('memLimitOfQueryResult', '1', { online: true }));
  expect(Number(await askNode(addresses[0], 8848, 'getMemLimitOfQueryResult()'))).toBe(2 ** 30);
  expect(await marked()).toEqual([]);
});

test('a stopped server is reverted and stays stopped', async () => {
  await succeeds(beginAccepting(operate('stop'), { clusterId }, anna));
  const revert = await revertTo(clusterId, 1, 'en');
  if (revert.way !== 'documents') expect.unreachable();
  await apply({ ...revert.change, restart: 'rolling', online: true });
  expect(await onHost(0, `cat ${FILE}`)).not.toContain('preloadModules');
  expect(await onHost(0, "ss -ltnH 'sport = 8848'")).toBe('');
});

test('a file above the limit is refused before it is written, and one that has grown can be shortened', async () => {
  const changeTo = async (text: (now: string) => string): Promise<ConfigChange> => {
    const documents = (await view()).documents.map((now) => ({
      key: now.key,
      text: text(now.text),
      baseHash: now.hash,
    }));
    return { clusterId, documents, note: '', restart: 'later' };
  };
  const comment = `# ${'x'.repeat(1000)}`;
  const before = await onHost(0, `cat ${FILE}`);
  const large = await changeTo((now) => now + `${comment}\n`.repeat(1200));
  await expect(beginAccepting(configure, large, anna)).rejects.toMatchObject({ code: 'CONFIG-TOO-LARGE' });
  expect(await onHost(0, `cat ${FILE}`)).toBe(before);
  await onHost(0, `yes '${comment}' | head -n 1200 >> ${FILE}`);
  await apply(await changeTo((now) => now.replaceAll(`${comment}\n`, '')));
  expect(await onHost(0, `cat ${FILE}`)).toBe(before);
});

test('the audit log has the note and the values of a change', async () => {
  const change = await edit('maxConnections', '77', { note: '' });
  await succeeds(beginAccepting(configure, change, { ...anna, note: 'CHG-1' }));
  const where = { objectId: clusterId, action: { in: ['run.create', 'config.apply'] } };
  const details = { note: 'CHG-1', changes: [{ field: ['configuration', 'maxConnections'], after: '77' }] };
  expect(await db().auditEntry.findMany({ where, orderBy: { id: 'desc' }, take: 2 })).toMatchObject([
    { action: 'config.apply', details },
    { action: 'run.create', details },
  ]);
  expect((await listRevisions(clusterId))[0]?.note).toBe('CHG-1');
});

test('a script compares two servers and promotes a parameter, with a role on both', async () => {
  const otherId = await deployStandalone({ name: 'other', dir: '/opt/dolphindb-other', port: 8858 });
  const otherFile = '/opt/dolphindb-other/server/dolphindb.cfg';
  await onHost(0, `printf 'maxPubConnections=9\\nmetricsToken=Hush-1\\n' >> ${otherFile}`);
  await onHost(0, `echo metricsToken=Hush-2 >> ${FILE}`);
  await db().user.create({ data: { id: 'ci', name: 'ci', email: 'ci', role: 'operator' } });
  const operator = await addToken('ci', 'operator', null);
  const viewer = await addToken('ci', 'viewer', null);
  const limited = await addToken('ci', 'operator', [clusterId]);
  async function api(token: string, path: string, body?: object) {
    const init = {
      method: body ? 'POST' : 'GET',
      headers: { authorization: `Bearer ${token}` },
      body: JSON.stringify(body),
    };
    const text = await (
      await handleApi(new Request(`http://deck/api/v1/clusters/solo/config/${path}`, init))
    ).text();
    expect(text).not.toContain('Hush');
    return JSON.parse(text);
  }
  const compare = (token: string, source = 'other') => api(token, `compare?sourceClusterId=${source}`);
  const names = async (token: string): Promise<string[]> =>
    (await compare(token)).differences.map(({ name }: { name: string }) => name);
  const promote = (token: string, name: string) =>
    api(token, 'review-promote', { sourceClusterId: otherId, parameters: [{ role: 'single', name }] });
  const before = await names(operator);
  expect(before).toEqual(expect.arrayContaining(['maxPubConnections', 'metricsToken']));
  expect(await names(viewer)).toEqual(before.filter((name) => name !== 'metricsToken'));
  expect((await compare(limited, otherId)).error.code).toBe('NOT-FOUND');
  expect((await promote(limited, 'maxPubConnections')).error.code).toBe('NOT-FOUND');
  expect((await promote(viewer, 'maxPubConnections')).error.code).toBe('AUTH-FORBIDDEN');
  expect((await promote(operator, 'metricsToken')).error.code).toBe('CONFIG-NOT-PROMOTED');
  await apply({ clusterId, ...(await promote(operator, 'maxPubConnections')).input });
  expect(await names(operator)).toEqual(before.filter((name) => name !== 'maxPubConnections'));
  expect(await onHost(0, `cat ${FILE}`)).toContain('metricsToken=Hush-2');
});
