import 'server-only';
import { Gauge, Registry } from 'prom-client';
import { destroyedIds } from '@/lib/cluster/records/queries';
import { messageAndRemedy } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { latestCredible } from '@/lib/core/time/clock';
import { db } from '@/lib/platform/db/client';
import { activeStatuses } from '@/lib/runs/transitions';
import { offsiteCopy } from '@/lib/table-backups/offsite/copy';
import { evidenceOf } from '@/lib/table-backups/offsite-storage/damage';
import { sameHostTargets, troubledTargets } from '@/lib/table-backups/restore-points/directories';
import { type Condition, conditionOf, UNDAMAGED } from '@/lib/table-backups/restore-points/evidence';
import { startScheduled } from './start';
import { runTask, type Task } from './task';

const RETRY_MS = 30 * 60_000;

/** The progress of one policy's off-site copies. Times are in ms since 1970. */
export interface OffsiteState {
  clusterId: string;
  clusterName: string;
  policyId: string;
  policyName: string;
  targetId: string;
  /** The target is on one of the cluster's hosts, so it is not off site. */
  isSameHost?: boolean;
  /** The newest verified restore point, if the target does not have it. */
  pendingPointId?: string;
  /** When the oldest restore point that is newer than every copy was taken. */
  behindSince?: number;
  /** When the newest copied restore point was taken. */
  copiedUpTo?: number;
  /** Of that copy. */
  condition?: Condition;
  /** The last attempt to copy the pending restore point. */
  attempt?: { at: number; runId?: string; status: string; error?: Text };
}

async function attemptOf(where: {
  policyId: string;
  targetId: string;
  pointId: string;
}): Promise<OffsiteState['attempt']> {
  const attempt = await db().offsiteAttempt.findFirst({ where });
  if (!attempt) return undefined;
  const run =
    attempt.runId &&
    (await db().run.findUnique({
      where: { id: attempt.runId },
      select: { id: true, status: true, endedAt: true },
    }));
  if (run) return { at: (run.endedAt ?? attempt.at).getTime(), runId: run.id, status: run.status };
  return {
    at: attempt.at.getTime(),
    status: 'failed',
    error: (attempt.error as unknown as Text | null) ?? undefined,
  };
}

/** Returns the state of every policy that has an off-site target, in one cluster or in all. */
export async function offsiteStates(clusterId?: string): Promise<OffsiteState[]> {
  const policies = await db().backupPolicy.findMany({
    where: { clusterId: clusterId ?? { notIn: await destroyedIds() }, offsiteTargetId: { not: null } },
    select: { id: true, name: true, offsiteTargetId: true, cluster: { select: { id: true, name: true } } },
    orderBy: [{ clusterId: 'asc' }, { name: 'asc' }],
  });
  const states: OffsiteState[] = [];
  const troubled = policies.length > 0 ? await troubledTargets() : undefined;
  for (const { id: policyId, name, offsiteTargetId, cluster } of policies) {
    const targetId = offsiteTargetId ?? '';
    const copy = await db().offsiteCopy.findFirst({
      where: { targetId, policyId, takenAt: { lte: latestCredible() } },
      select: { takenAt: true, checkedAt: true, damage: true, databases: true },
      orderBy: { takenAt: 'desc' },
    });
    const newer = await db().restorePoint.findMany({
      where: { policyId, status: { in: UNDAMAGED }, takenAt: { gt: copy?.takenAt, lte: latestCredible() } },
      select: { id: true, takenAt: true },
      orderBy: { takenAt: 'desc' },
    });
    const pointId = newer[0]?.id;
    states.push({
      clusterId: cluster.id,
      clusterName: cluster.name,
      policyId,
      policyName: name,
      targetId,
      isSameHost: (await sameHostTargets(cluster.id)).includes(targetId),
      pendingPointId: pointId,
      behindSince: newer.at(-1)?.takenAt.getTime(),
      copiedUpTo: copy?.takenAt.getTime(),
      ...(copy && {
        condition: conditionOf({ ...evidenceOf(copy), isUnreachable: troubled?.has(targetId) }, Date.now()),
      }),
      attempt: pointId ? await attemptOf({ policyId, targetId, pointId }) : undefined,
    });
  }
  return states;
}

function isDue({ attempt }: OffsiteState, now: Date): boolean {
  if (!attempt) return true;
  // A user has cancelled or paused it, or it is still running.
  if (['cancelled', 'paused', ...activeStatuses].includes(attempt.status)) return false;
  return Math.abs(now.getTime() - attempt.at) >= (attempt.status === 'interrupted' ? 60_000 : RETRY_MS);
}

const isCopying = async (clusterId: string): Promise<boolean> =>
  (await db().run.count({ where: { clusterId, kind: offsiteCopy.kind, status: { in: activeStatuses } } })) >
  0;

function copyTask({ clusterId, policyId, targetId }: OffsiteState, pointId: string, now: Date): Task {
  return {
    kind: offsiteCopy.kind,
    clusterId,
    retryMs: RETRY_MS,
    start: () => startScheduled(offsiteCopy, { clusterId, pointId, targetId }),
    // `isDue` counts the pause from `at`, as it does for a copy that started and failed.
    recordFailure(error) {
      const data = { targetId, pointId, runId: null, error: { ...messageAndRemedy(error) }, at: now };
      return db().offsiteAttempt.upsert({ where: { policyId }, create: { policyId, ...data }, update: data });
    },
  };
}

/** Starts copying the newest restore point of each policy whose target lacks it. */
export async function startDueCopies(now: Date): Promise<void> {
  for (const state of await offsiteStates()) {
    const { clusterId, pendingPointId: pointId } = state;
    if (!pointId || !isDue(state, now)) continue;
    if (await isCopying(clusterId)) continue;
    await runTask(copyTask(state, pointId, now), now);
  }
}

/** Returns how far each policy's off-site copies are behind, as Prometheus text. */
export async function offsiteMetricsText(now = Date.now()): Promise<string> {
  const states = await offsiteStates();
  if (states.length === 0) return '';
  const register = new Registry();
  const lag = new Gauge({
    name: 'deck_offsite_copy_lag_seconds',
    help: 'Age of the oldest restore point that is newer than every off-site copy, or 0.',
    labelNames: ['cluster', 'policy'],
    registers: [register],
  });
  for (const { clusterName: cluster, policyName: policy, behindSince = now } of states)
    lag.set({ cluster, policy }, Math.round((now - behindSince) / 1000));
  return `${await register.metrics()}\n`;
}
