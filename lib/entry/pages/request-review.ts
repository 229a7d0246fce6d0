import 'server-only';
import { type ReviewNow, reviewNow } from '@/lib/change-control/review-now';
import type { RequestRef } from '@/lib/change-control/schemas';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { singleton } from '@/lib/core/singleton';
import { statusOf } from '@/lib/monitoring/status/status';
import type { Actor } from '@/lib/platform/audit/write';

const KEPT_MS = 30_000;

/** A request's page refreshes too often to ask the hosts each time. It does so sooner if a node or the leader changes. */
export function recentReview(which: RequestRef, actor: Actor): Promise<ReviewNow> {
  const kept = singleton('recent-reviews', () => new Map<string, Promise<ReviewNow>>());
  const status = statusOf(which.clusterId);
  const key = [
    which.id,
    actor.userId,
    status?.leader?.alias,
    status?.nodes.map(({ health }) => health),
  ].join();
  const review =
    kept.get(key) ??
    reviewNow(which, actor)
      .then(withRemedies)
      .finally(() => setTimeout(() => kept.delete(key), KEPT_MS).unref());
  kept.set(key, review);
  return review;
}
