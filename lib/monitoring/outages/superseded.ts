import type { NodeStatus } from '@/lib/monitoring/status/types';

/** A node may keep writing for this long after the run's step began or failed. */
const AFTER_RUN_MS = 60_000;
/** Log times come in whole seconds from another clock. */
const CLOCK_MS = 3000;
/** Live status notices a stop this much later. */
const NOTICE_MS = 10_000;

/** True when a node has run again since a run stopped it, so that the run is no longer why it is down. `wroteAt` is its log's last change. */
export function ranSince(
  run: { at?: number; completed?: boolean },
  wroteAt: number,
  { witnessed, since }: Pick<NodeStatus, 'witnessed' | 'since'>,
): boolean {
  const at = run.at ?? 0;
  if (wroteAt > at + AFTER_RUN_MS) return true;
  return run.completed === true && witnessed === true && since > at + NOTICE_MS && wroteAt > at + CLOCK_MS;
}
