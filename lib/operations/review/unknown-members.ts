import { callAndReply, cannotTellSentence } from '@/lib/core/cannot-tell';
import { cannotTellFinding } from '@/lib/core/cannot-tell-findings';
import type { Finding } from '@/lib/core/finding';
import { finding } from '@/lib/core/make-finding';
import type { Plan } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import type { ClusterState } from '@/lib/state/types';

/** Quotes a leader whose list of nodes says nothing. That is a question only before a stop, so it never blocks a start. */
export function unknownMemberFindings({ untold }: ClusterState, plan: Plan): Finding[] {
  if (!untold) return [];
  const check = 'members';
  if (planSteps(plan).some((step) => effectsOf(step).stops.length > 0))
    return [cannotTellFinding({ ...untold, check })];
  return [finding.info('CANNOT-TELL', { ...cannotTellSentence(check), seen: callAndReply(untold), check })];
}
