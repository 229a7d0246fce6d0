// @needs hosts=0

import { beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { recordedState } from '@/lib/cluster/observe/recorded';
import { registerReaders } from '@/lib/cluster/observe/unfinished';
import { noteLost } from '@/lib/cluster/records/lost-hosts';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { finding } from '@/lib/core/findings/make-finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { thinHistory } from '@/lib/monitoring/status/history-retention';
import { db } from '@/lib/platform/db/client';
import { registerOperations } from '@/lib/registry/register';
import { guardCreate } from '@/lib/runs/guards';
import type { Plan } from '@/lib/runs/plan';
import { noteOutdatedPlan } from '@/lib/runs/resumable';
import { json } from '@/lib/runs/store';
import { waysOut } from '@/lib/state/allowed';
import { finishRestoreByHand } from '@/lib/state/next-step/by-hand';
import { outcome } from '@/lib/testing/outcome';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { decide, planOf } from '../operation';
import { operate } from '../start-stop/operation';
import * as strayHolds from '../start-stop/stray-holds';
import { tooMany } from './disposal';
import { remove } from './operation';
import { restoreReader } from './reader';
import { restore } from './restore';
import { BackupSettings } from './schemas';
import { dueClusters, storeBackupSettings } from './settings';
import { getBackup } from './store';

vi.mock('@/lib/cluster/observe/fresh', () => import('@/lib/testing/unobserved'));

/** Nothing listens there. */
const addresses = ['127.0.0.5', '127.0.0.6', '127.0.0.7'];
const spec = defaultHaSpec(addresses.map((address, at) => ({ name: `P${at + 1}`, address })));
const HOUR = 3_600_000;

let clusterId: string;
let hostIds: string[];
/** The time of the last stored run. */
let clock: number;

// A Saturday in the middle of a month, so that no backup is the last of an earlier week or month.
beforeAll(() => {
  vi.useFakeTimers({ toFake: ['Date'], now: new Date('2030-03-16T12:00Z'), shouldAdvanceTime: true });
  return () => vi.useRealTimers();
});
withDatabase();
registerOperations();

beforeEach(async () => {
  await db().setting.deleteMany();
  await db().cluster.deleteMany();
  await db().host.deleteMany();
  ({ clusterId, hostIds } = await storeCluster(spec));
  clock = Date.now() - 100 * HOUR;
  const { installations } = await resolveCluster(clusterId);
  for (const [age, id] of ['new', 'middle', 'old'].entries()) {
    const places = installations.map(({ hostId, address, dir }) => ({
      hostId,
      address,
      dir,
      path: `/${id}`,
    }));
    const kept = { kind: 'scheduled', consistency: 'quiet', sizeBytes: 1, createdBy: 'schedule' };
    const createdAt = new Date(clock - age * HOUR);
    await db().backup.create({ data: { id, clusterId, places: json(places), createdAt, ...kept } });
  }
});

async function restorePlan(what: 'metadata' | 'configuration' = 'metadata', id = 'old'): Promise<Plan> {
  const cluster = await resolveCluster(clusterId);
  const facts = {
    backup: await getBackup(clusterId, id),
    settings: { ha: true, documents: [] },
    version: '',
  };
  const input = { clusterId, id, what: [what] };
  return decide(restore, {
    id: `before-${id}`,
    at: new Date(clock).toISOString(),
    cluster,
    state: await recordedState(clusterId),
    input,
    facts,
  }).plan;
}

/** Stores a run that failed at the last step of the stage `failedIn`, or else succeeded. */
async function ran(plan: Plan, failedIn?: string): Promise<void> {
  const all = plan.stages.flatMap(({ key: stageKey, steps }) => steps.map(({ key }) => ({ key, stageKey })));
  const end = failedIn ? all.findLastIndex(({ stageKey }) => stageKey === failedIn) : all.length;
  const steps = all.map((step, position) => ({
    ...step,
    position,
    attempt: position <= end ? 1 : 0,
    status: position < end ? 'succeeded' : position === end ? 'failed' : 'pending',
  }));
  clock += HOUR;
  const times = { createdAt: new Date(clock), endedAt: new Date(clock) };
  const run = { clusterId, kind: plan.kind, status: failedIn ? 'failed' : 'succeeded', requestedBy: 'anna' };
  const { id: runId } = await db().run.create({ data: { ...run, ...times, plan: json(plan) } });
  await db().runStep.createMany({ data: steps.map((step) => ({ ...step, runId })) });
}

const start = () => outcome(guardCreate(clusterId, 'start'));
const startPlan = () => planOf(operate('start'), { clusterId });

test('a half-finished restore blocks whatever starts nodes, until a restore of the same parts gets through', async () => {
  await ran(await restorePlan(), 'restore');
  for (const kind of ['start', 'restart', 'configure', 'setup', 'upgrade', 'scheduled-backup'] as const)
    expect(await outcome(guardCreate(clusterId, kind)), kind).toBe('RESTORE-UNFINISHED');
  for (const kind of ['stop', 'verify-backup', 'launch-commands'] as const)
    expect(await outcome(guardCreate(clusterId, kind)), kind).toBe('done');
  const again = await restorePlan('metadata', 'middle');
  expect(await outcome(guardCreate(clusterId, 'restore', again))).toBe('done');
  const other = await restorePlan('configuration');
  expect(await outcome(guardCreate(clusterId, 'restore', other))).toBe('RESTORE-UNFINISHED');
  await ran(again, 'verify-backup');
  expect(await start()).toBe('RESTORE-UNFINISHED');
  await ran(again, 'controllers');
  expect(await start()).toBe('done');
});

test('deleting the hold file on every host that responds ends the block, even if one is lost', async () => {
  await ran(await restorePlan(), 'restore');
  const startWith = (...holds: (boolean | undefined)[]) => {
    registerReaders([restoreReader(async (hostId) => holds[hostIds.indexOf(hostId)])]);
    return start().finally(registerOperations);
  };
  expect(await startWith(false, true, undefined)).toBe('RESTORE-UNFINISHED');
  expect(await startWith(false, false, undefined)).toBe('done');
});

test.each(['backup', 'release'])(
  'after a restore that failed in the stage %s, Start is allowed and first releases the services',
  async (stage) => {
    const firstStage = async () => (await startPlan()).stages[0]?.key;
    expect(await firstStage()).toBe('controllers');
    await ran(await restorePlan(), stage);
    expect(await start()).toBe('done');
    const aliases = spec.nodes.map(({ alias }) => alias);
    vi.spyOn(strayHolds, 'findHolds').mockResolvedValueOnce({ aliases, afterClosedUpgrade: false });
    expect(await firstStage()).toBe('release');
    await ran(await restorePlan());
    expect(await firstStage()).toBe('controllers');
  },
);

test('a failed restore no longer blocks a cluster that Deck has started since', async () => {
  await ran(await startPlan());
  await ran(await restorePlan(), 'restore');
  await ran(await planOf(operate('stop'), { clusterId }));
  expect(await start()).toBe('RESTORE-UNFINISHED');
  await ran(await startPlan());
  expect(await start()).toBe('done');
});

test('a failed restore no longer blocks a cluster that has been started by hand', async () => {
  await ran(await restorePlan(), 'restore');
  const sample = (ms: number) =>
    db().nodeSample.create({
      data: { clusterId, alias: '', resolutionS: 60, at: Math.floor(ms / 1000), figures: {} },
    });
  await sample(clock - HOUR);
  expect(await start()).toBe('RESTORE-UNFINISHED');
  await sample(clock + HOUR);
  expect(await start()).toBe('done');
  await thinHistory((clock + 3 * HOUR) / 1000);
  expect(await db().nodeSample.count({ where: { clusterId } })).toBe(0);
  expect(await start()).toBe('done');
});

test('the schedule waits for an unfinished restore, and its backups cannot be deleted', async () => {
  await storeBackupSettings(db(), clusterId, BackupSettings.parse({ enabled: true }), { userName: 'anna' });
  const deletion = (id: string) => outcome(planOf(remove, { clusterId, id }));
  await db().backup.update({ where: { id: 'new' }, data: { id: 'before-old', kind: 'restore' } });
  await ran(await restorePlan(), 'restore');
  expect(await dueClusters(new Date())).toEqual([]);
  expect(await deletion('old')).toBe('BACKUP-NEEDED');
  expect(await deletion('before-old')).toBe('BACKUP-NEEDED');
  expect(await deletion('middle')).toBe('done');
  await ran(await restorePlan());
  expect(await dueClusters(new Date())).toEqual([clusterId]);
  expect(await deletion('old')).toBe('done');
});

test.each(['verify-backup', 'restore'])(
  'retention keeps the backup of a restore that failed in the stage %s',
  async (stage) => {
    const pruned = async () => (await tooMany(clusterId, 2)).map(({ id }) => id);
    await ran(await restorePlan(), stage);
    expect(await pruned()).toEqual(['middle']);
    await ran(await restorePlan());
    expect(await pruned()).toEqual(['middle', 'old']);
  },
);

async function ways(): Promise<string[]> {
  const state = await recordedState(clusterId);
  return waysOut(state, state.unfinished[0]);
}

test('a resume that its review has permanently refused is no longer offered', async () => {
  await ran(await restorePlan(), 'restore');
  const [{ run, exits }] = (await recordedState(clusterId)).unfinished;
  expect(exits).toEqual({ repeat: { operation: 'restore', input: { id: 'old', what: ['metadata'] } } });
  expect(await ways()).toEqual(['resume', 'repeat']);
  await noteOutdatedPlan(run?.id ?? '', 1, [finding.error('RESTORE-ANEW', { en: '', zh: '' })]);
  expect(await ways()).toEqual(['repeat']);
});

test('a restore that has lost a host can be finished only by hand', async () => {
  await noteLost(db(), clusterId, [hostIds[2]]);
  await ran(await restorePlan(), 'restore');
  expect(await ways()).toEqual([]);
  const [step] = finishRestoreByHand(await recordedState(clusterId));
  expect(step).toMatchObject({ task: 'finish-restore', hosts: addresses.slice(0, 2) });
  expect(step.why.en).toMatch(/127\.0\.0\.6: .*old\/restore\.sh metadata && rm -f .*\.deck\/hold/);
  await restoreReader(async () => false).refresh?.(clusterId);
  expect((await recordedState(clusterId)).unfinished.flatMap(({ holds }) => holds)).toEqual([]);
});
