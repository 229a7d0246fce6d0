// @needs hosts=0 unzip
// The data directory of c3e7e3a, which README.md describes. The tests share one copy, and those that change it come last.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, test, vi } from 'vitest';
import { approveRequest } from '@/lib/change-control/decide';
import { getRequest } from '@/lib/change-control/queries';
import { processRequests } from '@/lib/change-control/scheduler';
import { resumeOperation } from '@/lib/change-control/start';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { listRevisions } from '@/lib/cluster/revisions/history';
import * as rollout from '@/lib/cluster/rollout/gather-facts';
import { fullAccess } from '@/lib/core/access/access';
import { sha256 } from '@/lib/core/hashes/sha256';
import { healthOf } from '@/lib/health/health';
import { storedInspection } from '@/lib/health/inspection/inspect';
import { reportById, reportsView } from '@/lib/health/reports/queries';
import { targetFor } from '@/lib/inventory/hosts/target';
import { listPluginFiles, pluginZip, scriptContent } from '@/lib/inventory/plugins/store';
import { storedSamples } from '@/lib/monitoring/status/history-blocks';
import { pastInstalls } from '@/lib/operations/plugins/revert';
import { db } from '@/lib/platform/db/client';
import { planSteps } from '@/lib/runs/plan-schema';
import * as preflight from '@/lib/runs/preflight';
import { getRunView } from '@/lib/runs/queries';
import { reconcileRuns } from '@/lib/runs/reconcile';
import { effectsOf } from '@/lib/runs/registry';
import { remainingWork } from '@/lib/runs/resume';
import * as workReview from '@/lib/safety/work-review/review';
import { formatAgeKey } from '@/lib/table-backups/offsite-storage/age-key';
import { objectPath } from '@/lib/table-backups/offsite-storage/layout';
import { withStore } from '@/lib/table-backups/offsite-storage/open-store';
import { readCopy } from '@/lib/table-backups/offsite-storage/read-copy';
import { readWhole } from '@/lib/table-backups/offsite-storage/store';
import { encryptionSecretOf, listTargets, targetById } from '@/lib/table-backups/offsite-storage/targets';
import { getPoint } from '@/lib/table-backups/restore-points/store';
import { localContext } from '@/lib/testing/local-host';
import { userNamed } from '@/lib/testing/released-access';
import { dirForFile } from '@/lib/testing/temp-dir';
import {
  blockFixtureHosts,
  expectEveryStepToLoad,
  expectNoRowLost,
  releaseOpener,
  reopenWithNewKey,
  storedText,
} from './open-release.ts';

const COMMIT = 'c3e7e3a';
const CLUSTER = 'cmy8k11vd0006tl7dnayfwbfc';
const SOLO = 'cmy8k11xx0007tl7d0ter61ke';
const MODULE = '7330b540-3151-46bb-8ec3-71e7aa3d9e76';

/** Returns a time on the day when the fixture was written. Deck was killed at 10:22:35. */
const at = (time: string): number => Date.parse(`2026-12-29T${time}Z`);

const dir = path.join(dirForFile('deck-released-'), COMMIT);
const openRelease = releaseOpener();
vi.mock('@/lib/cluster/observe/fresh', () => import('@/lib/testing/unobserved'));
vi.mock('@/lib/operations/start-stop/stray-holds', async (original) => ({
  ...(await original<object>()),
  findHolds: async () => undefined,
}));
blockFixtureHosts();

/** Replaces the parts of a review that query the hosts. Plans and their hashes are still computed. */
async function reviewWithoutHosts(): Promise<void> {
  const online = (await resolveCluster(CLUSTER)).spec.nodes.map(({ alias }) => alias);
  const controllersUp = ['controller1', 'controller2', 'controller3'];
  vi.spyOn(rollout, 'operateFacts').mockResolvedValue({
    leader: 'controller1',
    controllersUp,
    online,
    lone: { count: 0, examples: [] },
  });
  vi.spyOn(preflight, 'preflightPlan').mockResolvedValue([]);
  vi.spyOn(preflight, 'reviewResume').mockResolvedValue([]);
  vi.spyOn(workReview, 'reviewWork').mockResolvedValue([]);
}

beforeAll(async () => {
  vi.useFakeTimers({ toFake: ['Date'], now: at('10:25'), shouldAdvanceTime: true });
  await openRelease(COMMIT, dir);
  await reviewWithoutHosts();
});

test('keeps every row', () => expectNoRowLost(COMMIT, dir));

test('loads every stored step', expectEveryStepToLoad);

test('shows the cluster and the standalone server', async () => {
  const installed = (host: number) => ({ address: `10.0.0.${host}`, dir: '/opt/dolphindb' });
  const cluster = await resolveCluster(CLUSTER);
  expect(cluster).toMatchObject({ name: 'market-data', installations: [80, 81, 82].map(installed) });
  expect(cluster.spec.nodes).toHaveLength(12);
  expect(await resolveCluster(SOLO)).toMatchObject({
    name: 'solo',
    installations: [installed(83)],
    spec: { nodes: [{ alias: 'local8848', role: 'single', port: 8848 }] },
  });
  for (const id of [CLUSTER, SOLO]) expect(await listRevisions(id)).toHaveLength(1);
});

test('has the uploaded plugin and module, and lists their installations', async () => {
  const hash = '9c2cea2a04dbdcbd55b7c32eb02f54270ced36401336c48a3a091dd4b331fd9e';
  expect(await listPluginFiles(CLUSTER)).toMatchObject([
    { kind: 'plugin', name: 'feed', sha256: hash, version: '2.00.11.3', arch: 'x86_64' },
  ]);
  expect(sha256(readFileSync(await pluginZip(hash, 'feed.zip')))).toBe(hash);
  expect(await listPluginFiles(SOLO)).toContainEqual(
    expect.objectContaining({ id: MODULE, kind: 'module', name: 'desk::quotes' }),
  );
  const installOf = (name: string) => ({ title: { en: expect.stringContaining(name) }, isComplete: true });
  expect(await pastInstalls(CLUSTER)).toMatchObject([installOf('feed')]);
  expect(await pastInstalls(SOLO)).toMatchObject([installOf('desk::quotes')]);
});

test('shows the stored checks and the accepted risk', async () => {
  const entry = async (id: string, key: string) =>
    (await healthOf(id)).entries.find((each) => each.key === key);
  expect((await storedInspection(CLUSTER))?.find(({ id }) => id === 'disk-forecast')).toMatchObject({
    checkedAt: '2026-12-29T10:20:15.218Z',
    findings: [{ rule: 'INSPECT-DISK-HISTORY', seen: 'datanode1, datanode2, datanode3' }],
  });
  expect(await entry(CLUSTER, 'INSPECT-OPEN-FILES')).toMatchObject({ area: 'inspection', level: 'warning' });
  expect(await entry(SOLO, 'SERVICES-NOT-AT-BOOT')).toMatchObject({ subjects: ['local8848'] });
  expect(await entry(CLUSTER, 'default-password')).toMatchObject({
    accepted: { reason: 'Planned for the next quarter', by: 'admin', endsAt: Date.parse('2027-03-31') },
  });
});

test('shows the health reports and their schedule', async () => {
  const { schedule, rows } = await reportsView(CLUSTER, fullAccess);
  expect(schedule).toMatchObject({
    settings: { cron: '0 8 * * 1', timeZone: 'Asia/Shanghai', language: 'zh' },
    dueAt: Date.parse('2027-01-04T08:00+08:00'),
  });
  expect(rows).toMatchObject([
    { verdict: 'warning', createdBy: 'admin', counts: { warning: 4, info: 6, accepted: 1 } },
    { verdict: 'warning', createdBy: 'admin', counts: { warning: 5, info: 6, accepted: 0 } },
  ]);
  const report = await reportById(CLUSTER, rows[0]?.id ?? '');
  expect(report?.health.entries.filter(({ accepted }) => accepted)).toMatchObject([
    { key: 'default-password' },
  ]);
  expect((await reportsView(SOLO, fullAccess)).rows).toMatchObject([{ counts: { warning: 5, info: 5 } }]);
});

// The expected values are those of the rows before they were packed.
test.each([
  ['a data node', CLUSTER, 'datanode1', [70_540_000, 96_570_000, 58_800_000], [0.04854, 4.708, 1.609]],
  ['the whole cluster', CLUSTER, '', [365_300_000, 409_400_000, 333_900_000], [0.047, 1.622, 1.106]],
  [
    'the standalone server',
    SOLO,
    'local8848',
    [57_950_000, 58_820_000, 59_540_000],
    [0.02593, 0.2094, 2.102],
  ],
])(
  'reads %s from blocks of minutes, ten minutes and hours',
  async (_, clusterId, alias, memoryUsed, cpuUsage) => {
    const from = at('10:00') / 1000;
    const to = at('11:00') / 1000;
    const { byAlias } = await storedSamples(
      { clusterId, aliases: [alias] },
      ['memoryUsed', 'cpuUsage'],
      from,
      to,
    );
    expect(byAlias.get(alias)).toMatchObject(
      ['10:21:30', '10:25', '10:30'].map((time, index) => ({
        at: at(time) / 1000,
        figures: { memoryUsed: memoryUsed[index], cpuUsage: cpuUsage[index] },
      })),
    );
  },
);

test('decrypts and verifies every file of the off-site copy', async () => {
  expect(await listTargets()).toMatchObject([
    { name: 'vault', address: '10.0.0.83:/srv/offsite', isEncrypted: true, copies: 1 },
  ]);
  const copy = await db().offsiteCopy.findFirstOrThrow();
  expect(await getPoint(CLUSTER, copy.pointId)).toMatchObject({
    status: 'verified',
    manifestSha256: copy.manifestSha256,
  });
  const location = { kind: 'host', hostId: 'local', directory: path.join(dir, 'offsite') } as const;
  await withStore({ ...(await targetById(copy.targetId)), location }, localContext(), async (store) => {
    const { manifest, files } = await readCopy(store, await store.list('points'), copy, copy.manifestSha256);
    expect(manifest).toMatchObject({
      databases: [
        {
          path: 'dfs://trades',
          tables: [{ name: 't', partitions: [{ rows: 1 }, { rows: 1 }, { rows: 1 }] }],
        },
      ],
      files: { bytes: 1073 },
    });
    const objects = files.map((file) => ({ ...file, path: objectPath(copy.policyId, file.sha256) }));
    expect(new Map(await store.list('files'))).toEqual(
      new Map(objects.map((file) => [file.path, file.bytes])),
    );
    expect(await store.findDamaged(objects)).toEqual([]);
    for (const file of objects)
      expect(sha256(await readWhole(store, file.path, file.bytes))).toBe(file.sha256);
  });
});

test('decrypts its secrets before and after the key is rotated, and stores none in plain text', async () => {
  const ageKey = readFileSync(path.join(dir, 'offsite-key.txt'), 'utf8').trim();
  async function expectSecrets(): Promise<void> {
    const hosts = await db().host.findMany();
    for (const { id } of hosts) expect(JSON.stringify(await targetFor(id))).toContain('sandbox-Root-1');
    for (const id of [CLUSTER, SOLO])
      expect(await consoleAccount(id, hosts)).toMatchObject({ user: 'admin', password: '123456' });
    expect(String(await scriptContent(MODULE))).toContain('Fixture-module-secret');
    const target = await targetById((await db().offsiteTarget.findFirstOrThrow()).id);
    expect(formatAgeKey(encryptionSecretOf(target) ?? new Uint8Array())).toBe(ageKey);
  }
  await expectSecrets();
  const stored = await storedText(dir);
  expect(
    ['sandbox-Root-1', 'Fixture-module-secret', ageKey].filter((secret) => stored.includes(secret)),
  ).toEqual([]);
  await reopenWithNewKey(dir);
  await expectSecrets();
});

test('resumes the rolling restart at the node that it had stopped, under its earlier approval', async () => {
  const { id: runId } = await db().run.findFirstOrThrow({ where: { kind: 'rolling-restart' } });
  const stepsThatAre = async (wanted: string) =>
    (await getRunView(runId)).stages.flatMap(({ steps }) => steps).filter(({ status }) => status === wanted);
  expect(await reconcileRuns()).toEqual([runId]);
  expect(await getRunView(runId)).toMatchObject({ status: 'interrupted', canResume: true });
  expect(await stepsThatAre('interrupted')).toMatchObject([{ key: 'start-nodes@datanode2' }]);

  const effects = planSteps((await remainingWork(runId)).plan).map((step) => effectsOf(step));
  const later = ['datanode3', 'agent1', 'agent2', 'agent3', 'controller2', 'controller3', 'controller1'];
  expect(effects.flatMap(({ stops }) => stops)).toEqual(later);
  expect(effects.flatMap(({ starts }) => starts)).toEqual(['datanode2', ...later]);

  expect(await resumeOperation({ runId }, await userNamed('otto'))).toEqual({ state: 'started', runId });
  expect((await getRunView(runId)).status).toBe('queued');
  expect(await stepsThatAre('succeeded')).toHaveLength(19);
  expect(await stepsThatAre('pending')).toHaveLength(31);
});

test.each(['rolling-restart', 'restart'])(
  'approves the pending %s, whose plan has the same hash',
  async (operation) => {
    // No engine takes the run that an earlier test queued, and it would keep the cluster busy.
    await reconcileRuns();
    const { id } = await db().changeRequest.findFirstOrThrow({ where: { operation, state: 'pending' } });
    expect(await approveRequest({ id, clusterId: CLUSTER }, await userNamed('olga'))).toMatchObject({
      state: 'started',
    });
  },
);

test('starts the approved restart of the standalone server when it is due', async () => {
  const request = await db().changeRequest.findFirstOrThrow({ where: { clusterId: SOLO } });
  await processRequests();
  expect(await getRequest(request, 'viewer')).toMatchObject({ state: 'scheduled' });
  vi.setSystemTime(at('13:00'));
  await processRequests();
  const { state, error, runId } = await getRequest(request, 'viewer');
  expect(state, error?.code).toBe('started');
  expect(await getRunView(runId ?? '')).toMatchObject({ kind: 'restart', status: 'queued' });
});
