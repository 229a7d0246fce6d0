import 'server-only';
import { freshState } from '@/lib/cluster/observe/fresh';
import { recordedLayout } from '@/lib/cluster/observe/recorded';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { type Finding, isQuestion } from '@/lib/core/findings/finding';
import type { PlanSummary } from '@/lib/runs/outline-view';
import type { Plan, PlanStep } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { openFindings } from '@/lib/runs/rules';
import { agentFindings } from '@/lib/safety/keep-serving/agents';
import { degradedClusterFindings, servedDowntimes } from '@/lib/safety/keep-serving/recheck';
import { outageFindings, silentFindings, unstableFindings } from './downtime';
import { predictOutcome } from './predict-outcome';

/** Applies the rest of a run to the present state, which may have lost nodes since the run's review. */
export async function predictResumeOutcome(
  { clusterId, runId, plan }: { clusterId: string; runId: string; plan: Plan },
  pending: PlanStep[],
): Promise<{ summary?: PlanSummary; hazards: Finding[] }> {
  const recorded = await recordedLayout(clusterId);
  if (recorded.nodes.length === 0) return { hazards: [] };
  const cluster = await resolveCluster(clusterId);
  const movesNodes = pending.map(effectsOf).some(({ stops, starts }) => stops.length + starts.length > 0);
  const state = movesNodes ? await freshState(cluster) : recorded;
  const { outlook, summary } = await predictOutcome({ cluster, state }, plan, { pending });
  const { changes, interrupts, impact, back } = summary;
  const isPending = ({ key }: PlanStep): boolean => pending.some((step) => step.key === key);
  const ahead = servedDowntimes(plan).filter(({ steps }) => steps.some(isPending));
  const done = planSteps(plan).filter((step) => !isPending(step));
  const outages = [
    ...outageFindings(cluster, outlook),
    ...(await degradedClusterFindings(runId, state, ahead, done)),
  ];
  // Both outage findings have the same key, so they are merged and confirmed once.
  const covers = outages.filter(isQuestion).flatMap((each) => each.covers ?? []);
  const outage = outages.slice(0, 1).map((first) => ({ ...first, covers }));
  return {
    // A recovery's steps do not tell which layout it leaves.
    summary: plan.kind === 'recover-controller' ? { changes, interrupts, impact, back } : summary,
    hazards: await openFindings(runId, [
      ...silentFindings(outlook),
      ...unstableFindings(outlook).filter(isQuestion),
      ...outage,
      ...agentFindings(cluster, state, ahead, pending),
    ]),
  };
}
