import type { ClusterSpec } from '@/lib/core/topology/spec';
import type { Plan, PlanStep } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import type { Service } from '@/lib/state/answers';
import { type Course, endService, endState, type WorstMoment, worstMoment } from '@/lib/state/forecast';
import { serviceOf } from '@/lib/state/service';
import type { ClusterState } from '@/lib/state/types';

/** A plan, applied to a cluster's state. */
export interface Outlook {
  plan: Plan;
  /** The steps that have yet to run. */
  pending: PlanStep[];
  course: Course;
  stops: Set<string>;
  starts: Set<string>;
  /** It deploys, adds, removes or moves nodes. */
  changesNodes: boolean;
  state: ClusterState;
  end: ClusterState;
  now: Service;
  worst: WorstMoment;
  afterwards: Service;
}

export function courseOf(steps: PlanStep[], spec: ClusterSpec): Course {
  const effects = steps.map(effectsOf);
  return {
    // A node that a step waits for counts as started, because the run fails if it stays down.
    steps: effects.map(({ stops, starts, awaits }) => ({ stops, starts: [...starts, ...awaits] })),
    spec,
    replicates: effects.some(({ replicates }) => replicates),
    reinstalled: steps.flatMap((step) => (effectsOf(step).reinstalls.length > 0 ? (step.host ?? []) : [])),
  };
}

const sitesOf = ({ nodes }: ClusterState): string =>
  nodes
    .map(({ alias, host }) => `${alias}@${host}`)
    .sort()
    .join();

/** `spec` is the layout that the plan leaves. Pure. */
export function outlookOf(
  { leader, ...observed }: ClusterState,
  spec: ClusterSpec,
  plan: Plan,
  pending: PlanStep[] = planSteps(plan),
): Outlook {
  // An election ends before the run starts, so a missing leader counts as unknown, not as an outage.
  const state: ClusterState = leader ? { ...observed, leader } : observed;
  const course = courseOf(pending, spec);
  const end = endState(state, course);
  return {
    plan,
    pending,
    course,
    stops: new Set(pending.flatMap((step) => effectsOf(step).stops)),
    starts: new Set(pending.flatMap((step) => effectsOf(step).starts)),
    changesNodes: plan.complete === true || sitesOf(state) !== sitesOf(end),
    state,
    end,
    now: serviceOf(state),
    worst: worstMoment(state, course),
    afterwards: endService(state, end, course),
  };
}
