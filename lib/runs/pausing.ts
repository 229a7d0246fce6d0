// Pauses a run between or during its steps: on request, for the user's go-ahead, or because a guard holds it back.
import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { db } from '@/lib/platform/db/client';
import { stepStatesOf } from './active-runs';
import { onRunEvent } from './events';
import { footprintOf } from './footprint';
import { guardDowntime } from './guards';
import { observation, saveObservation } from './observations';
import { opensDowntime, pausesAtOnce } from './pause-points';
import type { Plan, PlanStep } from './plan';
import { traitsOf } from './registry';
import { stored } from './retry-write';

interface PausableRun {
  runId: string;
  clusterId: string;
  plan: Plan;
}

const isSteady = async ({ runId, plan }: PausableRun): Promise<boolean> =>
  footprintOf(plan, await stored(() => stepStatesOf(runId))).isSteady;

const isRequested = async (runId: string): Promise<boolean> =>
  (await stored(() => db().run.count({ where: { id: runId, wish: { not: null } } }))) > 0;

/** Returns why the run must not begin this step now. */
export async function pauseBefore(
  run: PausableRun,
  step: PlanStep,
): Promise<'requested' | AppError | undefined> {
  const opens = opensDowntime(run.plan, step);
  if (!(opens || pausesAtOnce(step)) || !(await isSteady(run))) return undefined;
  if (await isRequested(run.runId)) return 'requested';
  return opens ? guardDowntime({ ...run, step }) : undefined;
}

/** Calls `interrupt` once a request to pause may cut this running step short. Returns the function that stops watching. */
export function onPauseRequest(run: PausableRun, step: PlanStep, interrupt: () => void): () => void {
  const { pausableAfterMs } = traitsOf(step);
  if (pausableAfterMs === undefined) return () => undefined;
  let isOver = false;
  let unsubscribe = (): void => undefined;
  const checkRequest = async (): Promise<void> => {
    if ((await isRequested(run.runId)) && (await isSteady(run)) && !isOver) interrupt();
  };
  // If the database fails, the request still takes effect before the next stop.
  const tryCheckRequest = (): void => void checkRequest().catch(() => undefined);
  const timer = setTimeout(() => {
    unsubscribe = onRunEvent(run.runId, ({ what }) => what === 'changed' && tryCheckRequest());
    tryCheckRequest();
  }, pausableAfterMs);
  return () => {
    isOver = true;
    clearTimeout(timer);
    unsubscribe();
  };
}

/** Returns the reason to pause after a stage that `awaitsUser`, the first time that the run gets there. */
export async function awaitingUser(runId: string, stageKey: string): Promise<AppError | undefined> {
  const name = `asked after ${stageKey}`;
  if (await observation(runId, name)) return undefined;
  await saveObservation(runId, name, {});
  return new AppError('RUN-AWAITS-GO-AHEAD', {
    en: 'The copy is ready, and no node has been stopped. Deck waits for you to choose the time of the switch.',
    zh: '复制已完成，尚未停止任何节点。Deck 正在等待您选择切换的时间。',
    remedy: {
      en: 'Resume the run to switch, now or at a start time that you choose. Deck first copies what has changed since.',
      zh: '继续执行该任务即可切换，可立即执行或指定开始时间。Deck 会先复制此后变化的文件。',
    },
  });
}
