// @needs hosts=0
// What the table backups' background work leaves alone after a restore of Deck.
import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { updateRehearsal } from '@/lib/cluster/compatibility/check';
import { AppError } from '@/lib/core/errors/errors';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import * as dataNodes from '@/lib/operations/replicas/health/unseen-nodes';
import { db } from '@/lib/platform/db/client';
import { deletionHeld } from '@/lib/platform/settings/restore-hold';
import { registerOperations } from '@/lib/registry/register';
import type { ActionContext } from '@/lib/runs/action';
import * as resume from '@/lib/runs/resume';
import { applyRetention } from '@/lib/table-backups/backup/delete';
import { pruneTarget } from '@/lib/table-backups/offsite/copy-actions';
import { removeLeftScratch } from '@/lib/table-backups/rehearsal/clean-up';
import { holdOnly } from '@/lib/testing/restore-hold';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { newPolicy } from '@/lib/testing/table-backups';
import { resumeInterruptedBackups } from './backups';
import { startDueDrills } from './drills';
import * as start from './start';

let clusterId: string;
let policyId: string;
let ctx: ActionContext;

withDatabase();
beforeAll(async () => {
  registerOperations();
  const hosts = [5, 6, 7].map((n) => ({ name: `P${n}`, address: `127.0.0.${n}` }));
  ({ clusterId } = await storeCluster(defaultHaSpec(hosts), { deployedAt: new Date() }));
  policyId = await newPolicy(clusterId, { keepDaily: 1, drillCron: '0 4 * * *' });
  const run = await db().run.create({
    data: { clusterId, kind: 'table-backup', status: 'interrupted', plan: {}, requestedBy: 'schedule' },
  });
  await db().backupPolicy.updateMany({ data: { lastRunId: run.id, nextDrillAt: new Date(0) } });
  // On a host that has left Deck, so that deleting one needs no connection.
  for (const year of [2020, 2021]) {
    const id = `${year}0101T000000Z-0000000a`;
    await db().restorePoint.create({
      data: {
        id,
        clusterId,
        policyId,
        hostId: 'gone',
        nodeAlias: 'datanode1',
        path: `/backups/points/${id}`,
        serverVersion: '3.00.2',
        databases: [],
        hasSettings: false,
        manifestSha256: '',
        sizeBytes: 1,
        newBytes: 1,
        takenAt: new Date(`${year}-01-01`),
        createdBy: 'schedule',
      },
    });
  }
});
beforeEach(async () => {
  const { id: runId } = await db().run.findFirstOrThrow();
  const connect = () => Promise.reject(new AppError('SSH-UNREACHABLE', { en: 'No host.', zh: '没有主机。' }));
  ctx = {
    clusterId,
    runId,
    signal: new AbortController().signal,
    log: vi.fn(),
    connect,
  } as unknown as ActionContext;
});
afterEach(() => vi.restoreAllMocks());

/** Runs `work` while `key` is held and after its release, and returns what `observe` sees each time. */
async function heldThenReleased(
  key: string,
  work: () => Promise<unknown>,
  observe: () => unknown,
): Promise<unknown[]> {
  const seen: unknown[] = [];
  for (const keys of [[key], []]) {
    await holdOnly(...keys);
    await work();
    seen.push(await observe());
  }
  return seen;
}

test('a drill that is due waits', async () => {
  const started = vi.spyOn(start, 'startScheduled').mockResolvedValue('run');
  const drill = () => startDueDrills(new Date());
  expect(await heldThenReleased(`drill:${policyId}`, drill, () => started.mock.calls.length)).toEqual([0, 1]);
});

test('an interrupted backup is not resumed', async () => {
  const resumed = vi.spyOn(resume, 'resumeRun').mockResolvedValue();
  const work = () => resumeInterruptedBackups(new Date());
  expect(await heldThenReleased(`resume:${ctx.runId}`, work, () => resumed.mock.calls.length)).toEqual([
    0, 1,
  ]);
});

test('what a rehearsal has left stays', async () => {
  const begun = vi.spyOn(dataNodes, 'requireAllDataNodes').mockRejectedValue(new Error('no nodes'));
  await updateRehearsal(clusterId, { scratch: { hostId: 'gone', dir: '/backups/deck-rehearsal-0000000a' } });
  expect(
    await heldThenReleased(`clean-up:${clusterId}`, removeLeftScratch, () => begun.mock.calls.length),
  ).toEqual([0, 1]);
});

test('no off-site copy is deleted', async () => {
  const args = { target: { id: 'gone' }, policyId, pointId: '' } as Parameters<typeof pruneTarget.apply>[1];
  await holdOnly(`retention:${policyId}`);
  await pruneTarget.apply(ctx, args);
  expect(ctx.log).toHaveBeenCalledWith(deletionHeld, 'err');
  await holdOnly();
  await expect(pruneTarget.apply(ctx, args), 'it goes on to open the target').rejects.toThrow();
});

test('no restore point is deleted', async () => {
  const work = () => applyRetention.apply(ctx, { policyId, hosts: [] });
  expect(await heldThenReleased(`retention:${policyId}`, work, () => db().restorePoint.count())).toEqual([
    2, 1,
  ]);
  expect(ctx.log).toHaveBeenCalledWith(deletionHeld, 'err');
});
