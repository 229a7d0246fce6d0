import 'server-only';
import { freezeOf, rulesOf } from '@/lib/change-control/rules';
import { isAppError } from '@/lib/core/errors';
import { singleton } from '@/lib/core/singleton';
import { begin, type Operation } from '@/lib/operations/operation';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { blockingRuns } from '@/lib/runs/transitions';

export const scheduler: Actor = { userName: 'schedule' };

export async function isBusy(clusterId: string): Promise<boolean> {
  return (await db().run.count({ where: { clusterId, ...blockingRuns } })) > 0;
}

export const isFrozen = async (clusterId: string): Promise<boolean> =>
  freezeOf(await rulesOf(clusterId)) !== undefined;

/** Operations that a freeze has rejected, by kind and cluster. Each further attempt would query the cluster and write an audit entry. */
const frozenOut = () => singleton('protection-frozen-out', () => new Set<string>());

/** True for a rejection that only means "not now". */
export const isWait = (error: unknown): boolean =>
  isAppError(error) && ['RUN-ACTIVE', 'CHANGE-FROZEN'].includes(error.code);

/** Starts an operation for a schedule and returns the run's id. Returns undefined while the cluster is busy or frozen. Otherwise throws as `begin`. */
export async function startScheduled<I extends { clusterId: string }, F, S>(
  operation: Operation<I, F, S>,
  input: I,
): Promise<string | undefined> {
  if (await isBusy(input.clusterId)) return undefined;
  const key = `${operation.kind} ${input.clusterId}`;
  if (frozenOut().has(key) && (await isFrozen(input.clusterId))) return undefined;
  frozenOut().delete(key);
  try {
    return await begin(operation, input, { accepted: [] }, scheduler);
  } catch (error) {
    if (isAppError(error) && error.code === 'CHANGE-FROZEN') frozenOut().add(key);
    if (isWait(error)) return undefined;
    throw error;
  }
}
