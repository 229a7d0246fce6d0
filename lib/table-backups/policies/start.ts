import 'server-only';
import { begin, type Operation } from '@/lib/operations/operation';
import { scheduleActor } from '@/lib/platform/audit/write';
import type { Tx } from '@/lib/platform/db/client';

/**
 * Starts an operation for a schedule and returns the run's id. Throws as `begin`. `advance` updates the schedule in
 * the run's own transaction, so that a crash neither loses nor repeats a run.
 */
export function startScheduled<I extends { clusterId: string }, F, S>(
  operation: Operation<I, F, S>,
  input: I,
  advance?: (tx: Tx) => Promise<unknown>,
): Promise<string> {
  const scheduled: typeof operation = {
    ...operation,
    async record(tx, it, run) {
      await operation.record?.(tx, it, run);
      await advance?.(tx);
    },
  };
  return begin(scheduled, input, { accepted: [] }, scheduleActor);
}
