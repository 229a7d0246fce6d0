import { callAndReply, cannotTellSentence } from '@/lib/core/findings/cannot-tell';
import { cannotTellFinding } from '@/lib/core/findings/cannot-tell-findings';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Plan } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import type { ClusterState } from '@/lib/state/types';

/**
 * Reports that Deck cannot use the leader's list of nodes. Only a plan that stops nodes needs a confirmation for it.
 */
export function unknownMemberFindings({ untold }: ClusterState, plan: Plan): Finding[] {
  if (!untold) return [];
  const check = 'members';
  if (planSteps(plan).some((step) => effectsOf(step).stops.length > 0))
    return [cannotTellFinding({ ...untold, check })];
  return [finding.info('CANNOT-TELL', { ...cannotTellSentence(check), seen: callAndReply(untold), check })];
}
