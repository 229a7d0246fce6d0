// @needs hosts=0
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { outcome } from '@/lib/testing/outcome';
import { withEngine } from '@/lib/testing/runs/engine';
import {
  anna,
  ended,
  type FakeWorld,
  fakeDeps,
  gate,
  planOf,
  states,
  until,
  untilStopped,
} from '@/lib/testing/runs/plans';
import { startEngine } from './boot';
import { cancelRun } from './cancel';
import { createRun } from './create';
import { durationOf } from './duration';
import { saveObservation } from './observations';
import { requestPause } from './pause-request';
import type { Plan } from './plan';
import * as queries from './queries';
import { getRunView } from './queries';
import { reconcileRuns } from './reconcile';
import { WENT_BACK } from './resumable';
import { resumeRun } from './resume';
import { stopEngine } from './shutdown';
import type { PauseRequest } from './view';

let world: FakeWorld;
let clusterId: string;
withEngine((scene) => {
  ({ world, clusterId } = scene);
});

/** Three hosts of two steps each; between hosts the run may be paused. */
function rolling(): Plan {
  const hosts = ['1', '2', '3'];
  const plan = planOf(
    ...hosts.flatMap((host) => [{ steps: [{ key: `stop${host}` }] }, { steps: [{ key: `start${host}` }] }]),
  );
  return { ...plan, stages: plan.stages.map((stage, at) => ({ ...stage, pauseAfter: at % 2 === 1 })) };
}

const create = () => createRun({ clusterId, kind: 'deploy', plan: rolling(), actor: anna });
const request = (runId: string, what: PauseRequest | null) =>
  requestPause({ runId, request: what, actor: anna });

/** Starts a run and holds it in the first host's first step. */
async function held(): Promise<{ runId: string; open: () => void }> {
  const hold = gate();
  world.behaviours.set('stop1', () => hold.opened);
  const runId = await create();
  await until(async () => states(await getRunView(runId)).stop1 === 'running', 'the first step');
  return { runId, open: hold.open };
}

describe('a pause between hosts', () => {
  test('takes effect after the current host, and resume continues with the next host', async () => {
    const { runId, open } = await held();
    expect((await getRunView(runId)).canWish).toBe(true);
    await request(runId, 'pause');
    open();
    const paused = await ended(runId);
    expect(paused).toMatchObject({
      status: 'paused',
      canResume: true,
      canCancel: true,
      wish: { by: 'anna' },
    });
    expect(world.effects).toEqual(['stop1', 'start1']);
    expect(states(paused).stop2).toBe('pending');
    await resumeRun({ runId, actor: anna });
    expect((await ended(runId)).status).toBe('succeeded');
    expect(world.effects).toEqual(['stop1', 'start1', 'stop2', 'start2', 'stop3', 'start3']);
    const actions = await db().auditEntry.findMany({
      where: { objectId: clusterId },
      orderBy: { id: 'asc' },
    });
    expect(actions.map(({ action, outcome }) => `${action} ${outcome}`)).toEqual(
      expect.arrayContaining(['run.ask-pause ok', 'run.paused ok', 'run.resume begun', 'run.succeeded ok']),
    );
  });

  test('does not happen if the request is withdrawn', async () => {
    const { runId, open } = await held();
    await request(runId, 'pause');
    await request(runId, null);
    open();
    expect((await ended(runId)).status).toBe('succeeded');
  });

  test('ends with a cancel, also if Deck shuts down before the cancel has taken effect', async () => {
    const { runId, open } = await held();
    await request(runId, 'pause');
    await cancelRun({ runId, actor: anna });
    open();
    await ended(runId);
    await db().run.update({ where: { id: runId }, data: { status: 'interrupted' } });
    await resumeRun({ runId, actor: anna });
    expect((await ended(runId)).status).toBe('succeeded');
  });

  test('does not call stages completed that the run has begun to undo', async () => {
    const { runId, open } = await held();
    await request(runId, 'pause');
    await saveObservation(runId, WENT_BACK, { phase: 'begun' });
    open();
    expect((await ended(runId)).changes?.en).toMatch(/^The run had begun to undo its changes/);
  });

  test('says what is done and what is not, and is no part of the duration', async () => {
    const { runId, open } = await held();
    await request(runId, 'pause');
    open();
    expect((await ended(runId)).changes?.en).toBe(
      'Completed: “Stage 1”, “Stage 2”. Not begun: “Stage 3”, “Stage 4”, “Stage 5” and 1 later stage. The run has left no node stopped.',
    );
    const hoursAgo = (hours: number) => new Date(Date.now() - hours * 3_600_000);
    await db().run.update({ where: { id: runId }, data: { startedAt: hoursAgo(5), endedAt: hoursAgo(4) } });
    await cancelRun({ runId, actor: anna });
    expect(durationOf(await getRunView(runId)) / 3_600_000).toBeCloseTo(1, 1);
    await resumeRun({ runId, actor: anna });
    const view = await ended(runId);
    expect(durationOf(view) / 3_600_000).toBeCloseTo(1, 1);
    expect(view.changes).toBeUndefined();
  });

  test('survives a Deck restart without the run being marked as interrupted', async () => {
    const { runId, open } = await held();
    await request(runId, 'pause');
    open();
    await ended(runId);
    await stopEngine({ graceMs: 100 });
    expect(await reconcileRuns()).toEqual([]);
    await startEngine(fakeDeps);
    expect((await getRunView(runId)).status).toBe('paused');
  });

  test('requested before a Deck shutdown takes effect after resume, once the current host is finished', async () => {
    world.behaviours.set('start1', ({ signal }) => untilStopped(signal));
    const runId = await create();
    await until(async () => states(await getRunView(runId)).start1 === 'running', 'the second step');
    await request(runId, 'pause');
    await stopEngine({ graceMs: 3000 });
    expect((await getRunView(runId)).status).toBe('interrupted');
    world.behaviours.delete('start1');
    await startEngine(fakeDeps);
    await resumeRun({ runId, actor: anna });
    expect((await ended(runId)).status).toBe('paused');
    expect(world.effects).toEqual(['stop1', 'start1']);
  });

  test('is rejected when the run has no pause point left', async () => {
    const { runId, open } = await held();
    open();
    await ended(runId);
    expect(await outcome(request(runId, 'pause'))).toBe('RUN-NO-PAUSE');
  });
});

describe('a cancellation between hosts', () => {
  test('takes effect once the current host is finished, and the run can still be resumed', async () => {
    const { runId, open } = await held();
    await request(runId, 'cancel');
    open();
    const view = await ended(runId);
    expect(view).toMatchObject({ status: 'cancelled', cancelRequestedBy: 'anna', canResume: true });
    expect(world.effects).toEqual(['stop1', 'start1']);
    await resumeRun({ runId, actor: anna });
    expect((await ended(runId)).status).toBe('succeeded');
  });

  test('takes effect immediately if the run is paused', async () => {
    const { runId, open } = await held();
    await request(runId, 'pause');
    open();
    await ended(runId);
    await cancelRun({ runId, actor: anna });
    const view = await getRunView(runId);
    expect([view.status, states(view).stop2]).toEqual(['cancelled', 'cancelled']);
  });
});

test('a run that ends while a pause is requested does not accept the request', async () => {
  const { runId, open } = await held();
  const view = await getRunView(runId);
  open();
  await ended(runId);
  const stale = vi.spyOn(queries, 'getRunView').mockResolvedValueOnce(view);
  onTestFinished(() => stale.mockRestore());
  expect(await outcome(request(runId, 'pause'))).toBe('RUN-NO-PAUSE');
});
