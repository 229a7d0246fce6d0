import type { Text } from '@/lib/core/text';
import { Plan } from './plan';
import { parsePlan } from './plan-schema';

/** A row of `Run` that was selected with its plan. */
interface WithPlan {
  plan: unknown;
}

function assertPlan(value: unknown): asserts value is Plan {
  parsePlan(value);
}

/** Returns a run's plan exactly as stored, because approvals hold a hash of its text. Throws RUN-PLAN. */
export function storedPlan({ plan }: WithPlan): Plan {
  assertPlan(plan);
  return plan;
}

/** Returns a run's plan, or undefined if the run is gone or its plan is damaged. */
export const readablePlan = (run: WithPlan | null): Plan | undefined => Plan.safeParse(run?.plan).data;

const Heading = Plan.pick({ title: true, complete: true });
const UNREADABLE: Text = { en: 'Run with an unreadable plan', zh: '计划无法读取的任务' };

/** Returns the part of a plan that lists, alerts and the audit log need. Never throws, so they can show a damaged run. */
export function storedHeading({ plan }: WithPlan): Pick<Plan, 'title' | 'complete'> {
  return Heading.safeParse(plan).data ?? { title: UNREADABLE };
}
