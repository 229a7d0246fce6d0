import type { Finding } from '@/lib/core/findings/finding';
import { refusalsOf, resumeRefusals } from '../allowed';
import type { NextStep, Resources, Step, StepAction, Task } from '../answers';
import type { ClusterState, HostState, NodeState } from '../types';
import { addressesOf, aliasesOf } from '../wording';

/** `about` has the nodes that a step is for, unless its action names them. */
export type Candidate = NextStep & { about?: NodeState[] };

/** Steps that would help, best first. Those that Deck would refuse are dropped afterwards. */
export type Candidates = Iterable<Candidate>;

export type Adviser = (state: ClusterState, resources: Resources) => Candidates;

export const operation = (name: string, input: Record<string, unknown> = {}): StepAction => ({
  kind: 'operation',
  operation: name,
  input,
});

export function hostTask(task: Task, hosts: readonly HostState[], href?: string): StepAction {
  const page = hosts.length === 1 ? `/hosts/${hosts[0]?.id}` : '/hosts';
  return { kind: 'task', task, hosts: addressesOf(hosts), href: href ?? page };
}

export const nodeTask = (
  { clusterId }: ClusterState,
  nodes: readonly NodeState[],
  task: Task = 'repair-node',
): StepAction & { kind: 'task' } => ({
  kind: 'task',
  task,
  hosts: [...new Set(nodes.map(({ host }) => host))],
  nodes: aliasesOf(nodes),
  href: `/clusters/${clusterId}/logs?nodes=${aliasesOf(nodes).slice(0, 3).map(encodeURIComponent).join()}`,
});

/** Returns why Deck would refuse a step in this state. */
export function refusalsOfStep(state: ClusterState, step: Step): Finding[] {
  if (step.kind === 'operation') return step.clusterId ? [] : refusalsOf(state, step);
  if (step.kind !== 'run' || step.action !== 'resume') return [];
  const run = state.unfinished.find((each) => each.run?.id === step.runId)?.run;
  return run ? resumeRefusals(state, run) : [];
}

export const isAllowed = (state: ClusterState, step: Step): boolean =>
  refusalsOfStep(state, step).length === 0;

/** Returns a step with the first of the alternatives that Deck allows. */
export function orElse(state: ClusterState, step: Step, alternatives: Candidates): NextStep {
  for (const { otherwise: _, ...other } of alternatives)
    if (isAllowed(state, other)) return { ...step, otherwise: other };
  return step;
}
