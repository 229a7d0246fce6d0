import { deckCommand } from '@/lib/core/commands/deck-command';
import type { Step, StepAction } from '@/lib/state/answers';

function plainCommand(step: StepAction, cluster: string): string | undefined {
  switch (step.kind) {
    case 'operation':
      return deckCommand.operation(step, step.clusterId ?? cluster, '--yes');
    case 'run':
      return step.action === 'resume'
        ? deckCommand.resume(step.runId, '--yes')
        : deckCommand.run(step.action, step.runId);
    case 'wait':
      return step.runId && deckCommand.run('wait', step.runId);
    case 'task':
      return undefined;
  }
}

/** Returns the command that takes a step, in the form for scripts. */
export function commandOf(step: StepAction & Pick<Step, 'obstacles'>, cluster: string): string | undefined {
  const command = plainCommand(step, cluster);
  const isUrgent = step.obstacles?.some((obstacle) => obstacle.isUrgent);
  return command && isUrgent ? `${command} --override-freeze Outage` : command;
}
