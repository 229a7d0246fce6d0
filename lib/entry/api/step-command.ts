import { quoteAll } from '@/lib/core/commands/quote';
import type { Step, StepAction } from '@/lib/state/answers';

/** --set splits a list at commas, trims its items, and reads one that starts with a bracket as JSON. */
const isPlainItem = (item: unknown): boolean => typeof item === 'string' && /^[^\s,[]+$/.test(item);

/** Returns the values of --set that give this input. */
export const settingsOf = (input: Record<string, unknown>): string[] =>
  Object.entries(input).flatMap(([name, value]) => {
    if (value === undefined) return [];
    const isText = Array.isArray(value) ? value.every(isPlainItem) : typeof value === 'string';
    return `${name}=${isText ? value : JSON.stringify(value)}`;
  });

function wordsOf(step: StepAction, cluster: string): string[] | undefined {
  switch (step.kind) {
    case 'operation': {
      const sets = settingsOf(step.input).flatMap((setting) => ['--set', setting]);
      return ['run', step.operation, '--cluster', step.clusterId ?? cluster, ...sets, '--yes', '--wait'];
    }
    case 'run':
      return ['runs', step.action, step.runId, ...(step.action === 'resume' ? ['--yes', '--wait'] : [])];
    case 'wait':
      return step.runId ? ['runs', 'wait', step.runId] : undefined;
    case 'task':
      return undefined;
  }
}

/** Returns the command that takes a step. It never accepts a hazard, and never types the cluster's name for the user. */
export function commandOf(step: StepAction & Pick<Step, 'obstacles'>, cluster: string): string | undefined {
  const words = wordsOf(step, cluster);
  const override = step.obstacles?.some(({ isUrgent }) => isUrgent) ? ['--override-freeze', 'Outage'] : [];
  return words && quoteAll(['deck', ...words, ...override]);
}
