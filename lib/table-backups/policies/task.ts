// How every scheduled backup, copy and drill waits, starts and is retried.
import 'server-only';
import { type AppError, isAppError, toAppError } from '@/lib/core/errors/errors';
import { logger } from '@/lib/core/logger';
import { noteFault } from '@/lib/core/scheduler/faults';
import { singleton } from '@/lib/core/singleton';
import { type HeldKind, isHeld } from '@/lib/platform/settings/restore-hold';
import type { RunKind } from '@/lib/state/operation-table';
import { isBusy, isFrozen } from './waiting';

/** A run that is due. */
export interface Task {
  kind: RunKind;
  clusterId: string;
  /** What an administrator must confirm first if Deck was restored from a backup. */
  hold?: { kind: HeldKind; id: string };
  /** The pause after a failure to start. Each attempt queries the cluster and may write an audit entry. */
  retryMs: number;
  /** The schedule's next time. A retry comes no later. */
  next?: Date | null | undefined;
  /** Queues the run and returns its id. */
  start(): Promise<string>;
  /** Stores the failure in the database, so that it and the pause survive a restart. */
  recordFailure(error: AppError, retryAt: Date): Promise<unknown>;
}

/** Tasks that a freeze has rejected, by kind and cluster. Only change control knows which plans a freeze blocks, so each is tried once. */
const frozenOut = () => singleton('protection-frozen-out', () => new Set<string>());

const keyOf = ({ kind, clusterId }: Task): string => `${kind} ${clusterId}`;

async function mustWait(task: Task): Promise<boolean> {
  const { clusterId, hold } = task;
  if (hold && (await isHeld(hold.kind, hold.id))) return true;
  if (await isBusy(clusterId)) return true;
  if (frozenOut().has(keyOf(task)) && (await isFrozen(clusterId))) return true;
  frozenOut().delete(keyOf(task));
  return false;
}

/** Starts a task and returns the run's id. Returns undefined if it failed, or must wait for a hold, a run or a freeze. */
export async function runTask(task: Task, now: Date): Promise<string | undefined> {
  if (await mustWait(task)) return undefined;
  try {
    return await task.start();
  } catch (err) {
    const code = isAppError(err) ? err.code : undefined;
    if (code === 'CHANGE-FROZEN') frozenOut().add(keyOf(task));
    if (code === 'CHANGE-FROZEN' || code === 'RUN-ACTIVE') return undefined;
    const { kind, clusterId, retryMs, next } = task;
    noteFault(err);
    logger().warn({ err, kind, clusterId }, 'a scheduled run could not start');
    const retryAt = Math.min(now.getTime() + retryMs, next?.getTime() ?? Number.POSITIVE_INFINITY);
    await task.recordFailure(toAppError(err), new Date(retryAt));
    return undefined;
  }
}
