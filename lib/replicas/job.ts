import 'server-only';
import { db } from '@/lib/db/client';
import { logger } from '@/lib/logger';
import { onRunEvent } from '@/lib/runs/events';
import { activeStatuses } from '@/lib/runs/transitions';
import { onShutdown } from '@/lib/shutdown';
import { checkReplicas } from './check';

const TICK_MS = 30_000;
/** These runs change where replicas are. */
const MOVING = ['rebalance', 'repair-replicas', 'restore-replicas', 'setup'];

const warn = (err: unknown) => logger().warn({ err }, 'checking replicas failed');

/** Checks the clusters that are due, one at a time. */
async function checkDue(clusterIds: string[]): Promise<void> {
  const later = await db().replicaCheck.findMany({
    where: { dueAt: { gt: new Date() } },
    select: { clusterId: true },
    orderBy: { clusterId: 'asc' },
  });
  const fresh = new Set(later.map(({ clusterId }) => clusterId));
  for (const id of clusterIds) if (!fresh.has(id)) await checkReplicas(id, { full: false }).catch(warn);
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
  let busy = false;
  const timer = setInterval(async () => {
    if (busy) return;
    busy = true;
    await checkDue(ready()).catch(warn);
    busy = false;
  }, TICK_MS);
  const end = onRunEvent('*', ({ runId, what }) => {
    if (what === 'changed') checkAfterRun(runId).catch(warn);
  });
  onShutdown(() => {
    clearInterval(timer);
    end();
  });
}
