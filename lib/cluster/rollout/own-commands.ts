import { decisionFor, type StoredDecision } from '@/lib/cluster/records/launch-decision';
import { NodeArgs } from '@/lib/cluster/records/node';
import type { PlanStage, PlanStep } from '@/lib/runs/plan';

/**
 * Adds an administrator's commands to the steps that stop and start their nodes, so that plans show them and approvals
 * cover them. A step looks them up again when it runs, so a resumed run uses a corrected command. Pure.
 */
export function withOwnCommands(stages: PlanStage[], decisions: StoredDecision[] = []): PlanStage[] {
  if (decisions.length === 0) return stages;
  const withCommands = (step: PlanStep): PlanStep => {
    const node = /^(start|stop)-(controller|agent)$/.test(step.action) && NodeArgs.parse(step.args.node);
    const commands = node && decisionFor(decisions, node).commands;
    return commands ? { ...step, args: { ...step.args, commands } } : step;
  };
  return stages.map((stage) => ({ ...stage, steps: stage.steps.map(withCommands) }));
}
