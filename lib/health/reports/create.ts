import 'server-only';
import { setTimeout } from 'node:timers/promises';
import { logger } from '@/lib/core/logger';
import { singleton } from '@/lib/core/singleton';
import { statusSummaries } from '@/lib/monitoring/status/status';
import type { Actor } from '@/lib/platform/audit/write';
import { announce } from '@/lib/platform/db/changes/announce';
import { db } from '@/lib/platform/db/client';
import { checkNow } from '../check-now';
import { healthOf } from '../health';
import { recomputeReports } from './schedule';
import { storeReport } from './store';

/** After this, the report takes the results that there are, each with its time. */
const CHECKS_MS = 10 * 60_000;
const RETRY_MS = 5 * 60_000;
const WAIT_FOR_RUN_MS = 3_600_000;
const AT_ONCE = 4;

interface Attempt {
  running?: Promise<void>;
  failure?: { at: number; error: unknown };
}

const attempts = () => singleton('health-report-attempts', () => new Map<string, Attempt>());

export const attemptOf = (clusterId: string): Attempt => attempts().get(clusterId) ?? {};

async function checkAndStore(clusterId: string, actor?: Actor): Promise<void> {
  try {
    await Promise.race([checkNow(clusterId), setTimeout(CHECKS_MS, undefined, { ref: false })]);
    // Advice is for the present, and a report is read later.
    const { answers: _answers, figures: _figures, ...assessment } = await healthOf(clusterId);
    await storeReport(assessment, actor);
    attempts().delete(clusterId);
  } catch (error) {
    logger().warn({ err: error, clusterId }, 'cannot create the health report');
    attempts().set(clusterId, { failure: { at: Date.now(), error } });
  }
  announce(['health'], [clusterId]);
}

/** Runs all checks and reports on them, or joins the report in progress. Never throws: see `attemptOf`. */
export function createReport(clusterId: string, actor?: Actor): Promise<void> {
  const running = attemptOf(clusterId).running ?? checkAndStore(clusterId, actor);
  attempts().set(clusterId, { running });
  announce(['health'], [clusterId]);
  return running;
}

function mustWait(clusterId: string, dueAt: Date, now: number): boolean {
  const { failure } = attemptOf(clusterId);
  if (failure && Math.abs(now - failure.at) < RETRY_MS) return true;
  const run = statusSummaries().find((each) => each.clusterId === clusterId)?.activeRun;
  return Boolean(run && !run.background) && now - dueAt.getTime() < WAIT_FOR_RUN_MS;
}

/** Creates one report for each cluster that is due, however many times it missed. Throws while one of them fails. */
export async function createDueReports(now = Date.now()): Promise<void> {
  await recomputeReports(new Date(now));
  const due = await db().reportSchedule.findMany({
    where: { dueAt: { lte: new Date(now) }, cluster: { deployedAt: { not: null } } },
    select: { clusterId: true, dueAt: true },
    orderBy: { dueAt: 'asc' },
  });
  // The workers share one iterator.
  const queue = due.values();
  const work = async (): Promise<void> => {
    for (const { clusterId, dueAt } of queue)
      if (!mustWait(clusterId, dueAt, now)) await createReport(clusterId);
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));
  const [failure] = due.flatMap(({ clusterId }) => attemptOf(clusterId).failure ?? []);
  if (failure) throw failure.error;
}
