import 'server-only';
import { onShutdown } from '@/lib/core/async/shutdown';
import { isAppError } from '@/lib/core/errors/errors';
import { logger } from '@/lib/core/logger';
import { noteFault } from '@/lib/core/scheduler/faults';
import { startJob } from '@/lib/core/scheduler/scheduler';
import { CLOCK_LIMIT_MS } from '@/lib/core/time/clock';
import { db } from '@/lib/platform/db/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { isPausing, pauseOf } from '@/lib/protocols/dolphindb/scan-budget';
import { activeRuns } from '@/lib/runs/active-runs';
import { onRunEvent } from '@/lib/runs/events';
import { footprintOf } from '@/lib/runs/footprint';
import { activeStatuses } from '@/lib/runs/transitions';
import { checkReplicas } from './check';
import { isSettled } from './groups';
import { problemCount } from './summary';

const TICK_MS = 30_000;
/** These runs change where replicas are, or whether Deck can read that. */
const MOVING = [
  'rebalance',
  'balance-volumes',
  'recover-controller',
  'rebuild-host',
  'repair-replicas',
  'restore-replicas',
  'setup',
  'table-restore',
  'maintenance-leave',
  'move-directory',
  'test-readers',
];

function warn(err: unknown): void {
  if (isAppError(err) && err.code === 'LAYOUT-UNSUPPORTED') return;
  noteFault(err);
  logger().warn({ err }, 'checking replicas failed');
}

const activeCount = sharedValue('active-run-count', () =>
  db().run.count({ where: { status: { in: activeStatuses } } }),
);

/** A slow check would hold up a run's own scans, and its picture of the run's middle would stay for long. */
async function mayScan(clusterId: string): Promise<boolean> {
  const runs = (await activeCount()) > 0 ? await activeRuns(clusterId) : [];
  // A node's replicas lag while a run keeps it down.
  if (runs.some(({ plan, steps }) => plan && footprintOf(plan, steps).out.length > 0)) return false;
  return pauseOf(clusterId, 'replicas') === 0 || (!isPausing(clusterId, 'replicas') && runs.length === 0);
}

/** Checks the clusters that are due, one at a time. */
async function checkDue(clusterIds: string[]): Promise<void> {
  const later = await db().replicaCheck.findMany({
    where: { dueAt: { gt: new Date(), lt: new Date(Date.now() + CLOCK_LIMIT_MS) } },
    select: { clusterId: true },
    orderBy: { clusterId: 'asc' },
  });
  const fresh = new Set(later.map(({ clusterId }) => clusterId));
  for (const id of clusterIds)
    if (!fresh.has(id) && (await mayScan(id))) await checkReplicas(id, { full: false }).catch(warn);
}

/** Checks a cluster whose data nodes have changed, unless its scans must pause. Returns whether the result will last. */
export async function checkAfterChange(clusterId: string, offline: number): Promise<boolean> {
  if (!(await mayScan(clusterId))) {
    await db().replicaCheck.updateMany({ where: { clusterId }, data: { dueAt: new Date() } });
    return true;
  }
  const report = await checkReplicas(clusterId, { full: false }).catch(warn);
  if (!report) return true;
  if (offline === 0 && !isSettled(report)) return false;
  // The leader notices a dead node later than Deck.
  const { holders = [], chunks = 0 } = report.stranded ?? {};
  return !report.failure && holders.length === offline && chunks + problemCount(report) === 0;
}

async function checkAfterRun(runId: string): Promise<void> {
  const run = await db().run.findFirst({
    where: { id: runId, kind: { in: MOVING }, status: { notIn: [...activeStatuses] } },
    select: { clusterId: true },
  });
  if (run) await checkReplicas(run.clusterId, { full: true });
}

/** Starts checking the replicas of the clusters that `ready` returns, and of any cluster after a run has moved replicas. */
export function startReplicaJob(ready: () => string[]): void {
  const job = startJob({
    name: 'replica-check',
    title: { en: 'Check replicas', zh: '检查副本' },
    firstMs: TICK_MS,
    everyMs: TICK_MS,
    hangsAfterMs: 6 * 3_600_000,
    run: () => checkDue(ready()),
  });
  const end = onRunEvent('*', ({ runId, what }) => {
    if (what !== 'changed') return;
    checkAfterRun(runId).catch((err: unknown) => {
      job.report(err);
      logger().warn({ err, runId }, 'checking replicas after a run failed');
    });
  });
  onShutdown(end);
}
