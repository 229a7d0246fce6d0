// Derives from a plan's effects whose next start matters, and what changes before it. Pure.
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { DataDirectory } from '@/lib/cluster/records/node-data';
import { nodesOfSteps } from '@/lib/cluster/rollout/plan-position';
import { isLaunched } from '@/lib/core/topology/roles';
import type { Put } from '@/lib/runs/action';
import type { Plan, PlanStep } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';

/**
 * What a plan does to a node. `follow`: it starts the node's agent, after which the controller may start the node.
 * `save`: it only changes config files. `watch`: there is no plan.
 */
export type Purpose = 'restart' | 'start' | 'follow' | 'move' | 'stop' | 'save' | 'watch';

export interface AffectedNode {
  node: NodeArgs;
  purpose: Purpose;
  /** The steps that change files before the node starts. */
  changes: PlanStep[];
  /** All pending steps before it starts. */
  before?: PlanStep[];
}

const isBeside = (a: NodeArgs, b: NodeArgs): boolean => a.hostId === b.hostId && a.dir === b.dir;
export const isSameNode = (a: NodeArgs, b: NodeArgs): boolean => a.alias === b.alias && isBeside(a, b);

export function nodesThat(step: PlanStep, effect: 'stops' | 'starts'): NodeArgs[] {
  const aliases = effectsOf(step)[effect];
  return aliases.length > 0 ? nodesOfSteps([step]).filter(({ alias }) => aliases.includes(alias)) : [];
}

export const putsOn = (hostId: string, steps: PlanStep[]): Put[] =>
  steps.flatMap((step) => effectsOf(step).puts.filter((put) => (put.hostId ?? step.hostId) === hostId));

export const isRefilled = ({ path, only }: DataDirectory, puts: Put[]): boolean =>
  puts.some((put) => isWithin(only ? `${path}/${only.at(-1)}` : path, put.path));

/** Until then, only the node's data can be checked. */
export const awaitsReinstall = ({ node, before = [] }: AffectedNode): boolean =>
  before.some((step) => step.hostId === node.hostId && effectsOf(step).reinstalls.includes(node.dir));

export const rewinds = (plan: Plan): boolean => planSteps(plan).some((step) => effectsOf(step).rewinds);

export function savesConfig(step: PlanStep): boolean {
  const { puts, saves } = effectsOf(step);
  return saves.length > 0 || puts.some(({ text }) => text !== undefined);
}

function changesFiles(step: PlanStep): boolean {
  const { puts, saves, replaces } = effectsOf(step);
  return puts.length + saves.length + replaces.length > 0;
}

/** Returns those of the nodes that the pending steps concern. A node that leaves the cluster is left out. */
export function affectedNodesOf(nodes: NodeArgs[], plan: Plan, pending: PlanStep[]): AffectedNode[] {
  const stops = pending.map((step) => nodesThat(step, 'stops'));
  const starts = pending.map((step) => nodesThat(step, 'starts'));
  const all = planSteps(plan).map(effectsOf);
  const onlyStops = !all.some((each) => each.starts.length > 0 || each.commits);
  const stopped = new Set(all.flatMap((each) => each.stops));
  const saves = pending.some(savesConfig);
  return nodes.flatMap((node): AffectedNode[] => {
    const first = (steps: NodeArgs[][], is: (other: NodeArgs) => boolean): number =>
      steps.findIndex((each) => each.some(is));
    const subject = (purpose: Purpose, at?: number): AffectedNode[] => [
      { node, purpose, changes: pending.slice(0, at).filter(changesFiles), before: pending.slice(0, at) },
    ];
    const stop = first(stops, (other) => isSameNode(other, node));
    const start = first(starts, (other) => isSameNode(other, node));
    if (start >= 0) return subject(stop >= 0 && stop <= start ? 'restart' : 'start', start);
    if (first(starts, ({ alias }) => alias === node.alias) >= 0)
      return stop >= 0 ? subject('move', stop) : [];
    if (stopped.has(node.alias)) return onlyStops && stop >= 0 ? subject('stop', 0) : [];
    if (saves) return subject('save');
    const agent = isLaunched(node)
      ? -1
      : first(starts, (other) => other.role === 'agent' && isBeside(other, node));
    return agent >= 0 ? subject('follow', agent) : [];
  });
}
