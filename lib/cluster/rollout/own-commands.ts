import { decisionFor, type StoredDecision } from '@/lib/cluster/records/launch-decision';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Action } from '@/lib/runs/action';
import { argsOf } from '@/lib/runs/find-steps';
import type { PlanStage, PlanStep } from '@/lib/runs/plan';
import { startAgent, startController } from './start-process';
import { stopAgent, stopController } from './stop-process';

const processActions: Action<{ node: NodeArgs }>[] = [startController, startAgent, stopController, stopAgent];

/**
 * Adds an administrator's commands to the steps that stop and start their nodes, so that plans show them and approvals
 * cover them. A step looks them up again when it runs, so a resumed run uses a corrected command. Pure.
 */
export function withOwnCommands(stages: PlanStage[], decisions: StoredDecision[] = []): PlanStage[] {
  if (decisions.length === 0) return stages;
  const withCommands = (step: PlanStep): PlanStep => {
    const action = processActions.find(({ name }) => name === step.action);
    const node = action && argsOf(step, action).node;
    const commands = node && decisionFor(decisions, node).commands;
    return commands ? { ...step, args: { ...step.args, commands } } : step;
  };
  return stages.map((stage) => ({ ...stage, steps: stage.steps.map(withCommands) }));
}
