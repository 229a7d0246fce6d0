// @needs hosts=0

import { beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import type { BackupOrigin } from '@/lib/cluster/backup-files/kinds';
import { recordedState } from '@/lib/cluster/observe/recorded';
import { resolveCluster, storeLayout } from '@/lib/cluster/records/resolve-cluster';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { db } from '@/lib/platform/db/client';
import { registerOperations } from '@/lib/registry/register';
import type { Plan } from '@/lib/runs/plan';
import { resumeRun } from '@/lib/runs/resume';
import { json } from '@/lib/runs/store';
import { takeDueBackups } from '@/lib/table-backups/policies/metadata-backups';
import { saveBackupSettings } from '@/lib/table-backups/policies/save-schedule';
import { withHostsAway } from '@/lib/testing/operations/host-faults';
import { outcome } from '@/lib/testing/outcome';
import { holdOnly } from '@/lib/testing/restore-hold';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { begin, decide } from '../operation';
import { backup, remove } from './operation';
import type { TakeRequest } from './schemas';
import { BackupSettings } from './schemas';
import { dueClusters } from './settings';

const anna = { userName: 'anna' };
/** Nothing listens there, so plans use the last applied configuration. */
const addresses = ['127.0.0.5', '127.0.0.6', '127.0.0.7'];
const spec = defaultHaSpec(addresses.map((address, at) => ({ name: `P${at + 1}`, address })));
const HOUR = 3_600_000;

let clusterId: string;
let hostIds: string[];

// A Saturday in the middle of a month, so that no backup is the last of an earlier week or month.
beforeAll(() => {
  vi.useFakeTimers({ toFake: ['Date'], now: new Date('2030-03-16T12:00Z'), shouldAdvanceTime: true });
  return () => vi.useRealTimers();
});
withDatabase();
beforeAll(() => {
  registerOperations();
});

beforeEach(async () => {
  await db().setting.deleteMany();
  await db().cluster.deleteMany();
  await db().host.deleteMany();
  ({ clusterId, hostIds } = await storeCluster(spec));
  const revision = { kind: 'first', status: 'applied', documents: [], changes: [], restart: [] };
  await db().configRevision.create({
    data: { clusterId, number: 1, author: 'anna', appliedAt: new Date(), ...revision },
  });
});

const schedule = (change: Partial<BackupSettings> = {}) =>
  saveBackupSettings(clusterId, BackupSettings.parse({ enabled: true, ...change }), anna);
const planOf = async (runId: string) =>
  (await db().run.findUniqueOrThrow({ where: { id: runId } })).plan as unknown as Plan;
const ended = (runId: string, status: string) => db().run.update({ where: { id: runId }, data: { status } });
const take = (request: TakeRequest) => begin(backup('manual'), request, { accepted: [] }, anna);
const removal = (id: string, word: string) =>
  begin(remove, { clusterId, id: idOf(id) }, { accepted: ['BACKUP-TYPED'], word }, anna);
/** The plan of a backup taken now. */
async function planNow(input: TakeRequest, operation = backup('manual'), away: number[] = []): Promise<Plan> {
  const cluster = await resolveCluster(clusterId);
  const state = withHostsAway(await recordedState(clusterId), away);
  const facts = await operation.gatherFacts(cluster, input, { state });
  return decide(operation, { id: 'next', at: '', cluster, state, input, facts }).plan;
}
const soon = (hours: number) => new Date(Date.now() + hours * HOUR);
const deleted = (plan: Plan) =>
  plan.stages
    .flatMap(({ steps }) => steps)
    .filter(({ action }) => action === 'forget-backup')
    .map(({ args }) => args.id);

/** Records a backup that is `hours` old. */
async function listed(id: string, kind: BackupOrigin, hours: number, hosts = 3): Promise<void> {
  const locations = hostIds.slice(0, hosts).map((hostId, at) => ({
    ...(hosts < 3 && { missing: addresses.slice(hosts) }),
    hostId,
    address: addresses[at],
    dir: '/opt/dolphindb',
    path: `/opt/dolphindb/.deck/backups/${id}`,
    kinds: [],
    nodes: [],
  }));
  await db().backup.create({
    data: {
      id: `${clusterId}-${id}`,
      clusterId,
      kind,
      consistency: 'quiet',
      places: json(locations),
      sizeBytes: 1,
      createdAt: soon(-hours),
      createdBy: 'schedule',
    },
  });
}
const idOf = (id: string) => `${clusterId}-${id}`;

async function upgrade(id: string, state: string): Promise<void> {
  const versions = { fromVersion: '2.00.11.3', toVersion: '2.00.12.1', toPackageId: 'p' };
  await db().upgrade.create({
    data: {
      clusterId,
      method: 'own',
      state,
      runId: 'r',
      backupId: idOf(id),
      findings: [],
      settings: {},
      createdBy: 'anna',
      ...versions,
    },
  });
}

describe('the schedule', () => {
  test('backs up metadata immediately and then once per interval, never running two backups at once', async () => {
    await schedule({ everyHours: 6 });
    const [runId = ''] = await takeDueBackups();
    const run = await db().run.findUniqueOrThrow({ where: { id: runId } });
    expect([run.kind, run.requestedBy]).toEqual(['scheduled-backup', 'schedule']);
    const items = (await planOf(runId)).stages.flatMap(({ steps }) =>
      steps.flatMap(({ args }) => (args.items as { kind: string }[] | undefined) ?? []),
    );
    const kinds = new Set(items.map(({ kind }) => kind));
    expect(kinds).toEqual(new Set(['raft', 'dfsMeta', 'sysmgmt', 'keys', 'chunkMeta', 'configuration']));
    expect(await takeDueBackups(soon(7))).toEqual([]);
    await ended(runId, 'failed');
    expect(await takeDueBackups(soon(5.9))).toEqual([]);
    expect(await takeDueBackups(soon(6.1))).toHaveLength(1);
  });

  test('keeps to the configured time of day, regardless of when the last backup ran', async () => {
    const at = (hours: number) => soon(hours).toISOString();
    await schedule({ everyHours: 24, startAt: at(2) });
    expect(await takeDueBackups(soon(1.9))).toEqual([]);
    const [runId = ''] = await takeDueBackups(soon(2.1));
    await ended(runId, 'succeeded');
    await db().run.update({ where: { id: runId }, data: { createdAt: soon(9) } });
    expect(await takeDueBackups(soon(25.9))).toEqual([]);
    expect(await takeDueBackups(soon(26.1))).toHaveLength(1);
  });

  test('does not run by default, while it is disabled, or while an upgrade is running', async () => {
    expect(await dueClusters(new Date())).toEqual([]);
    await schedule({ enabled: false });
    expect(await dueClusters(new Date())).toEqual([]);
    await schedule();
    await upgrade('u', 'running');
    expect(await dueClusters(new Date())).toEqual([]);
    await db().upgrade.updateMany({ data: { state: 'verify-needed' } });
    expect(await dueClusters(new Date())).toEqual([clusterId]);
  });

  test('does not prevent an earlier failed run from being resumed', async () => {
    const plan = json({ version: 1, kind: 'start', title: { en: '', zh: '' }, stages: [] });
    const make = (kind: string, hours: number) =>
      db().run.create({
        data: { clusterId, kind, status: 'failed', plan, requestedBy: 'anna', createdAt: soon(-hours) },
      });
    const { id } = await make('start', 3);
    await make('scheduled-backup', 2);
    expect(await outcome(resumeRun({ runId: id, actor: anna }))).toBe('done');
    await ended(id, 'failed');
    await make('stop', 1);
    expect(await outcome(resumeRun({ runId: id, actor: anna }))).toBe('RUN-SUPERSEDED');
  });
});

describe('retention', () => {
  test('after a restore of Deck, backups are taken but none is deleted until that is confirmed', async () => {
    await listed('old', 'scheduled', 40);
    await schedule({ keep: 1 });
    await holdOnly(`clean-up:${clusterId}`);
    const [held = ''] = await takeDueBackups();
    expect(deleted(await planOf(held))).toEqual([]);
    await ended(held, 'succeeded');
    await holdOnly();
    const [next = ''] = await takeDueBackups(soon(25));
    expect(deleted(await planOf(next))).toEqual([idOf('old')]);
  });

  test('deletes only the oldest scheduled backups, after the new one is recorded, and none that an upgrade needs', async () => {
    await listed('new', 'scheduled', 1);
    await listed('mine', 'manual', 90);
    await listed('middle', 'scheduled', 20);
    await listed('needed', 'scheduled', 30);
    await listed('old', 'scheduled', 40);
    await upgrade('needed', 'verify-needed');
    await schedule({ keep: 2 });
    const [runId = ''] = await takeDueBackups();
    const plan = await planOf(runId);
    expect(deleted(plan)).toEqual([idOf('middle'), idOf('old')]);
    const keys = plan.stages.map(({ key }) => key);
    expect(keys.indexOf('record-backup')).toBeLessThan(keys.findIndex((key) => key.startsWith('delete')));
  });

  test('skips a host that was removed from Deck, so the backup can still be removed from the list', async () => {
    await listed('old', 'scheduled', 40);
    const left = defaultHaSpec(spec.hosts.slice(0, 2));
    await db().cluster.update({ where: { id: clusterId }, data: { spec: json(left) } });
    await db().clusterHost.deleteMany({ where: { hostId: hostIds[2] ?? '' } });
    await storeLayout(db(), clusterId);
    await db().host.delete({ where: { id: hostIds[2] ?? '' } });
    const runId = await removal('old', 'demo');
    const { stages } = await planOf(runId);
    expect(stages.map(({ steps }) => steps.map(({ action }) => action))).toEqual([
      ['delete-backup', 'delete-backup'],
      ['forget-backup'],
    ]);
  });
});

test('deleting a backup requires typing the cluster name, and is blocked while a rollback could need it', async () => {
  await listed('b', 'upgrade', 1);
  expect(await outcome(removal('b', 'Demo'))).toBe('BACKUP-TYPED');
  for (const state of ['running', 'verify-needed', 'rolling-back']) {
    await upgrade('b', state);
    expect(await outcome(removal('b', 'demo'))).toBe('BACKUP-NEEDED');
    await db().upgrade.deleteMany();
  }
  await upgrade('b', 'finalized');
  expect(await outcome(removal('b', 'demo'))).toBe('done');
});

test('a custom backup directory has subdirectories per cluster, host and installation, so it can be shared', async () => {
  await schedule({ baseDir: '/data/backups/' });
  const [runId = ''] = await takeDueBackups();
  const steps = (await planOf(runId)).stages.flatMap((stage) => stage.steps);
  const args = steps.filter(({ action }) => action === 'take-backup').map((step) => step.args);
  expect(args.map(({ place }) => place)).toEqual(
    args.map(({ id }, at) => `/data/backups/${clusterId}/${addresses[at]}/1/${String(id)}`),
  );
});

test('a backup in progress is never cleaned up as a leftover by another backup', async () => {
  const request = { clusterId, mode: 'running' as const, programs: false, note: '' };
  const first = await take(request);
  expect(deleted(await planNow(request))).toEqual([]);
  await db().run.update({ where: { id: first }, data: { status: 'cancelling' } });
  expect(deleted(await planNow(request))).toEqual([]);
  await ended(first, 'cancelled');
  expect(deleted(await planNow(request))).toHaveLength(1);
});

test('an upgrade’s partial backup is removed by the first backup after the upgrade is finalised', async () => {
  const request = { clusterId, mode: 'running' as const, programs: false, note: '' };
  await upgrade('whole', 'running');
  const plan = await planNow(request);
  const text = JSON.stringify(plan);
  const half = String(plan.stages[0]?.steps[0]?.args.id);
  const run = (id: string) => ({
    clusterId,
    kind: 'upgrade',
    status: 'failed',
    plan: JSON.parse(text.replaceAll(half, id)),
    requestedBy: 'anna',
  });
  await db().run.createMany({ data: [run('half'), run(idOf('whole'))] });
  await listed('whole', 'upgrade', 0);
  const next = async () => deleted(await planNow(request));
  expect(await next()).toEqual([]);
  await db().upgrade.updateMany({ data: { state: 'ended', endedAt: new Date() } });
  expect(await next()).toEqual([]);
  await db().upgrade.updateMany({ data: { state: 'finalized', endedAt: new Date() } });
  expect(await next()).toEqual(['half']);
  await ended(await take(request), 'succeeded');
  expect(await next()).toEqual([]);
});

test('the next backup removes the leftovers of a failed backup, but not a successful backup', async () => {
  const request = { clusterId, mode: 'running' as const, programs: false, note: '' };
  const failed = await take(request);
  await ended(failed, 'failed');
  const idIn = async (runId: string) =>
    String((await planOf(runId)).stages.find(({ key }) => key === 'record-backup')?.steps[0]?.args.id);
  const second = await take(request);
  expect(deleted(await planOf(second))).toEqual([await idIn(failed)]);
  await ended(second, 'succeeded');
  const third = await take(request);
  expect(deleted(await planOf(third))).toEqual([]);
});

test('partial backups displace only each other', async () => {
  await schedule({ keep: 2 });
  await listed('oldest', 'scheduled', 4);
  await listed('complete', 'scheduled', 3);
  await listed('partial', 'scheduled', 2, 2);
  await listed('newest', 'scheduled', 1, 2);
  const input = { clusterId, mode: 'running', programs: false, note: '' } as const;
  expect(deleted(await planNow(input, backup('scheduled'), [2]))).toEqual([idOf('partial')]);
  expect(deleted(await planNow(input, backup('scheduled')))).toEqual(['partial', 'oldest'].map(idOf));
});
