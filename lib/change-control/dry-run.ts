import 'server-only';
import { forbids } from '@/lib/core/findings/finding';
import { reviewing } from '@/lib/operations/operation';
import type { Actor } from '@/lib/platform/audit/write';
import { previewOf } from '@/lib/runs/outline';
import type { PlanDryRun } from '@/lib/runs/view';
import { type ExaminedIntent, examineIntent, type Intent } from './intent';
import type { StartOptions } from './schemas';
import { type ControlledReview, reviewSubject } from './start';
import { startTimeOf } from './timing';

/** Returns the dry run of what has just been reviewed. It has no steps if the review is blocked. */
export async function dryRunAfter(
  { findings }: ControlledReview,
  { clusterId, plan }: ExaminedIntent,
): Promise<PlanDryRun> {
  return findings.some(forbids) ? { steps: [], finalChecks: [] } : (await previewOf(clusterId, plan)).dryRun;
}

/** Like `reviewOperation`, and adds the dry run of the same examination. Changes nothing. */
export function reviewedDryRun(
  { startAt, ...intent }: Intent & Pick<StartOptions, 'startAt'>,
  actor: Actor,
): Promise<PlanDryRun & { review: ControlledReview }> {
  return reviewing(async () => {
    const at = startTimeOf(startAt);
    const subject = await examineIntent(intent, actor);
    const review = await reviewSubject(subject, actor, at);
    return { ...(await dryRunAfter(review, subject)), review };
  });
}
