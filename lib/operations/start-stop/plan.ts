// The stages of each verb, in order. The safety rules add their checks between the steps (ADR 063). Pure.

import { controllersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { rollingRestartStages } from '@/lib/cluster/rollout/rounds';
import { startStages } from '@/lib/cluster/rollout/start-stages';
import { agentFor, checkStage } from '@/lib/cluster/rollout/steps';
import { releaseStage, stopStages } from '@/lib/cluster/rollout/stop-stages';
import { isWorker } from '@/lib/core/topology/nodes';
import type { PlanStage } from '@/lib/runs/plan';
import { skippedStages } from '@/lib/safety/skipped-hosts/skip';
import { lastReplicaChunks, ofRole, repairsDataNodes, type Scope } from './scope';
import { nodesWithStrayHolds } from './stray-holds';

export function planStart(scope: Scope): PlanStage[] {
  const { context, nodes, skipped } = scope;
  const agents = agentsToStart(scope);
  return [
    ...checkSafety(scope, { stopping: [], starting: workersWithoutTheirAgent(scope) }),
    ...releaseStrayHolds(scope),
    ...stopNodes(scope, agentsOfReplacedContainers(scope)),
    ...startStages(context, [...agents, ...nodes]),
    ...skippedStages('start', skipped, ({ aliases }) => ({ aliases })),
  ];
}

export function planStop(scope: Scope): PlanStage[] {
  const { nodes, skipped } = scope;
  return [
    ...checkSafety(scope, { stopping: nodes, starting: [] }),
    ...stopNodes(scope, nodes),
    ...skippedStages('stop', skipped, ({ aliases }) => ({ aliases })),
  ];
}

export function planRestart(scope: Scope): PlanStage[] {
  const { opCase, context, nodes } = scope;
  const agents = agentsToStart(scope);
  // A node must not stop before the agent that will start it is known to work. Only a leader can confirm that.
  const agentsBeforeStop = opCase.facts.leader ? agents : [];
  const agentsAfterStop = opCase.facts.leader ? [] : agents;
  return [
    ...checkSafety(scope, { stopping: nodes, starting: workersWithoutTheirAgent(scope) }),
    ...releaseStrayHolds(scope),
    ...startStages(context, agentsBeforeStop).map(withOwnKeys),
    ...stopNodes(scope, nodes),
    ...startStages(context, [...agentsAfterStop, ...nodes], opCase.at),
  ];
}

export function planRollingRestart(scope: Scope): PlanStage[] {
  const { context } = scope;
  return [
    // Each round has a gate that checks its own stop.
    ...checkSafety(scope, { stopping: [], starting: workersWithoutTheirAgent(scope) }),
    ...startStages(context, agentsToStart(scope)),
    ...restartInRounds(scope),
  ];
}

/** Checks the majority, replicas and agents when the run begins. A run on the whole cluster relies on none of them. */
function checkSafety(
  scope: Scope,
  { stopping, starting }: Record<'stopping' | 'starting', NodeArgs[]>,
): PlanStage[] {
  const { context, nodes, whole } = scope;
  if (whole) return [];
  const ha = controllersOf(context).length > 1;
  const confirmed = acceptsUnavailableData(scope);
  return [checkStage(context, { nodes, away: stopping, start: starting, ha, confirmed })];
}

function releaseStrayHolds({ opCase, context, nodes }: Scope): PlanStage[] {
  const held = nodesWithStrayHolds(opCase.state, opCase.facts, nodes);
  return held.length > 0 ? [releaseStage(context, held)] : [];
}

/** Unless the whole cluster stops, a controller stops only while the others keep a majority. */
function stopNodes({ context, whole }: Scope, nodes: NodeArgs[]): PlanStage[] {
  const majority = { controllers: controllersOf(context), nodes: ofRole(nodes, 'controller') };
  return stopStages(context, nodes, undefined, whole ? undefined : majority);
}

function restartInRounds(scope: Scope): PlanStage[] {
  const { at, input, facts } = scope.opCase;
  const aliases = scope.nodes.map(({ alias }) => alias);
  return rollingRestartStages(scope.context, aliases, {
    since: at,
    leader: facts.leader,
    confirmed: acceptsUnavailableData(scope),
    agentsFirst: input.agentsFirst || facts.agentsFirst,
    together: facts.together,
  });
}

/** Either the review asks the user to accept the last replicas, or their data is unavailable already. */
const acceptsUnavailableData = (scope: Scope): boolean =>
  lastReplicaChunks(scope) !== undefined || repairsDataNodes(scope);

const agentsToStart = ({ opCase, agents }: Scope): NodeArgs[] => (opCase.input.startAgents ? agents : []);

/** A container gets a new mount only by being replaced, so even a start stops its agent first. */
const agentsOfReplacedContainers = ({ opCase, nodes }: Scope): NodeArgs[] =>
  nodes.filter(({ alias }) => opCase.facts.together?.some(([agent]) => agent === alias));

/** Returns the data and compute nodes whose agent is not selected, and so must be online. None if the plan starts missing agents. */
function workersWithoutTheirAgent(scope: Scope): NodeArgs[] {
  const { context, nodes } = scope;
  if (agentsToStart(scope).length > 0) return [];
  const chosen = new Set(nodes.map(({ alias }) => alias));
  return nodes.filter((node) => isWorker(node) && !chosen.has(agentFor(context, node)?.alias ?? ''));
}

/** The same plan can start other agents later, and keys must be unique. */
const withOwnKeys = (stage: PlanStage): PlanStage => ({
  ...stage,
  key: `${stage.key}-first`,
  steps: stage.steps.map((step) => ({ ...step, key: `${step.key}-first` })),
});
