import { recordSetupType } from '@/lib/cluster/rollout/node-change-args';
import { declarationOf } from '@/lib/runs/declaration';
import { stepsOf } from '@/lib/runs/find-steps';
import type { Plan } from '@/lib/runs/plan';
import type { Family } from '@/lib/state/operation-table';

/** Returns the arguments that describe a plan's change of nodes. */
export const nodeChangeOf = (plan: Plan) => stepsOf(plan, recordSetupType, { skipInvalid: true })[0]?.args;

export function familyOf(plan: Plan): Family | undefined {
  const family = declarationOf(plan.kind)?.family;
  if (family === 'nodes' && nodeChangeOf(plan)?.wish.ha !== undefined) return 'controllers';
  return family === 'none' ? undefined : family;
}
