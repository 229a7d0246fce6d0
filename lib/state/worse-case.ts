// Judges a stop by the worse case, where Deck cannot tell whether a node serves.
import { holdsData, holdsMetadata } from '@/lib/core/topology/roles';
import type { Service } from './answers';
import { type Course, isEssential, isWorse, worstMoment } from './forecast';
import { serviceOf } from './service';
import { repeatedFailures } from './streaks';
import { withStopped } from './transitions';
import type { ClusterState, NodeState } from './types';

/** Returns the nodes that have a process and do not reply, unless the leader confirms that they are out of service. */
export const silentNodes = ({ nodes, leader }: ClusterState): NodeState[] =>
  nodes.filter(
    (node) => isEssential(node) && node.condition === 'unresponsive' && (node.inContact !== 'no' || !leader),
  );

/** Returns the state in which these nodes serve after all, and any election is over. */
export function withServing({ leader: _, ...state }: ClusterState, serving: NodeState[]): ClusterState {
  const serve = (node: NodeState): NodeState =>
    serving.includes(node) ? { ...node, condition: 'running', inContact: 'yes' } : node;
  return { ...state, nodes: state.nodes.map(serve) };
}

/**
 * Returns whether a restart of these nodes adds nothing to an outage, because each has failed already. Silent nodes
 * count only one at a time, as Deck advises: several may just be overloaded, and still serve.
 */
export function onlyRepairs(state: ClusterState, restarted: string[]): boolean {
  const chosen = state.nodes.filter((node) => isEssential(node) && restarted.includes(node.alias));
  return (
    chosen.length > 0 &&
    chosen.every(({ inContact, blocked }) => inContact === 'no' && !blocked) &&
    silentNodes(state).filter((node) => chosen.includes(node)).length <= 1
  );
}

const aliasesOf = (nodes: NodeState[]): string[] => nodes.map(({ alias }) => alias);

/** No quorum or replication factor is this large, so between these ends one more dead node changes nothing. */
const TELLING_COUNT = 5;

const prefixesOf = (nodes: NodeState[]): NodeState[][] =>
  Array.from({ length: nodes.length + 1 }, (_, count) => nodes.slice(0, count)).filter(
    ({ length }) => Math.min(length, nodes.length - length) <= TELLING_COUNT,
  );

export interface SilentRisk {
  aliases: string[];
  before: Service;
  worst: Service;
}

/**
 * Returns what a plan interrupts if the silent nodes that it stops are serving, or those that it relies on are dead.
 * Undefined if the silent nodes make no difference to it.
 */
export function silentRisk(state: ClusterState, course: Course): SilentRisk | undefined {
  const order = course.steps.flatMap(({ stops }) => stops);
  const turnOf = ({ alias }: NodeState): number =>
    order.includes(alias) ? order.indexOf(alias) : order.length;
  // The plan relies longest on those that it stops last, or never.
  const silent = silentNodes(state).toSorted((a, b) => turnOf(b) - turnOf(a));
  if (silent.length === 0) return undefined;
  const hopeful = withServing(state, silent);
  const stopsSilent = silent.some(({ alias }) => order.includes(alias));
  const expected = worstMoment(hopeful, course).service;
  for (const controllers of prefixesOf(silent.filter(holdsMetadata)))
    for (const dataNodes of prefixesOf(silent.filter(holdsData))) {
      const supposed = withStopped(hopeful, aliasesOf([...controllers, ...dataNodes]));
      const before = serviceOf(supposed);
      const worst = worstMoment(supposed, course).service;
      const harms = (['reads', 'writes'] as const).some(
        (kind) => isWorse(worst[kind], before[kind]) && (stopsSilent || isWorse(worst[kind], expected[kind])),
      );
      if (harms) return { aliases: aliasesOf(silent), before, worst };
    }
  return undefined;
}

/**
 * Returns those of the `expected` nodes that are not seen to serve, if reads or writes could fail without them once
 * the `leaving` nodes have stopped.
 */
export function missingForStop(state: ClusterState, expected: string[], leaving: string[]): NodeState[] {
  const absent = state.nodes.filter((node) => isEssential(node) && node.inContact !== 'yes');
  const missing = absent.filter(({ alias }) => expected.includes(alias) && !leaving.includes(alias));
  if (missing.length === 0) return [];
  const reviewed = withStopped(withServing(state, missing), leaving);
  // The review has announced a full outage, as for the restart of the only controller.
  if (serviceOf(reviewed).reads === 'no') return [];
  const { reads, writes } = serviceOf(withStopped(reviewed, aliasesOf(absent)));
  return reads === 'yes' && writes === 'yes' ? [] : missing;
}

export interface UnstableRisk {
  nodes: NodeState[];
  /** What works without them now, and at the plan's worst moment. */
  before: Service;
  worst: Service;
  /** The plan interrupts more if they fail again. */
  isHarmful: boolean;
}

/** Returns the nodes that keep failing while a plan stops others of their role. A restart is no proof of a cure. */
export function unstableRisk(state: ClusterState, course: Course): UnstableRisk | undefined {
  const repeated = repeatedFailures(state).map(({ alias }) => alias);
  const failing = new Set([...repeated, ...(state.memory?.stalled ?? [])]);
  if (failing.size === 0) return undefined;
  const stops = new Set(course.steps.flatMap((step) => step.stops));
  const stopped = state.nodes.filter((node) => isEssential(node) && stops.has(node.alias));
  const nodes = state.nodes.filter(
    ({ alias, role }) =>
      failing.has(alias) && stopped.some((each) => each.role === role && each.alias !== alias),
  );
  const expected = worstMoment(state, course).service;
  if (nodes.length === 0 || expected.reads === 'no') return undefined;
  const supposed = withStopped(state, aliasesOf(nodes));
  const others = (aliases: string[]): string[] => aliases.filter((alias) => !failing.has(alias));
  const steps = course.steps.map((step) => ({ stops: others(step.stops), starts: others(step.starts) }));
  const before = serviceOf(supposed);
  const worst = worstMoment(supposed, { ...course, steps }).service;
  const isHarmful = (['reads', 'writes'] as const).some(
    (kind) => isWorse(worst[kind], before[kind]) && isWorse(worst[kind], expected[kind]),
  );
  return { nodes, before, worst, isHarmful };
}
