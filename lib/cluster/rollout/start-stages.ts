import type * as Args from '@/lib/cluster/installations/args';
import {
  agentsOf,
  type ClusterContext,
  ledOf,
  nodesIn,
  type ResolvedInstallation,
} from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Text } from '@/lib/core/text';
import { capabilitiesOf, holdsData, holdsMetadata, runsQueries } from '@/lib/core/topology/roles';
import type { PlanStage, PlanStep } from '@/lib/runs/plan';
import { clusterStage, MINUTE, stageOf, stepOn } from '@/lib/runs/steps';
import { awaitAgents } from './await-agents';
import { awaitLeader } from './await-leader';
import { startNodesAction } from './start-nodes';
import { startAgent, startController } from './start-process';
import { allNodes, controllersArgs, stageTitles, stepTitle } from './steps';
import { verifyNodes } from './verify-nodes';

/** Returns the step that starts an installation's controller or agent. With `since`, only a newer process counts as started. */
function startStep(at: ResolvedInstallation, node: NodeArgs, since?: string): PlanStep {
  const args: Args.NodeStepArgs = { node, ...(since && { since }) };
  const action = holdsMetadata(node) ? startController : startAgent;
  // A node with data replays its redo log first.
  return stepOn(at, action, stepTitle('start', [node]), args, (holdsData(node) ? 15 : 2) * MINUTE);
}

/** Returns the step that verifies an installation's data and compute nodes against the host's processes. */
function proofStep(at: ResolvedInstallation): PlanStep {
  const args: Args.VerifyNodesArgs = { nodes: at.nodes };
  const title = { en: `Check the nodes on ${at.address}`, zh: `确认 ${at.address} 上的节点` };
  return stepOn(at, verifyNodes, title, args, 15 * MINUTE);
}

/** Returns the stages that start these nodes, or the whole cluster, in DolphinDB's order: controllers, agents, then data and compute nodes through the leader. With `since`, only newer processes count as started. */
export function startStages(
  context: ClusterContext,
  nodes: NodeArgs[] = allNodes(context),
  since?: string,
): PlanStage[] {
  const { installations } = context;
  const chosen = new Set(nodes.map(({ alias }) => alias));
  const isChosen = ({ alias }: NodeArgs) => chosen.has(alias);
  const start = (role: 'controller' | 'agent', title: Text) =>
    stageOf(
      `${role}s`,
      title,
      installations.flatMap((at) => {
        const node = at[role];
        return node && isChosen(node) ? [startStep(at, node, since)] : [];
      }),
    );
  const known = controllersArgs(context);
  // Controllers that are not started here may be down, as long as there is a majority.
  const all = known.controllers.every(isChosen);
  const led = (own: NodeArgs[]): Args.LedNodesArgs => ({
    ...known,
    nodes: own.filter(isChosen),
    ...(!all && { quorum: true }),
  });
  const agents = led(agentsOf(context));
  const workers = { ...led(ledOf(context)), ...(since && { since }) };
  const locations = installations.map((at) => ({
    ...at,
    nodes: nodesIn(at).filter(runsQueries).filter(isChosen),
  }));
  const titles = stageTitles(context);
  const elects = all && capabilitiesOf({ nodes: known.controllers }).controllers;
  const elect = { en: 'Wait for a leader', zh: '等待选出 leader' };
  const see = { en: 'Wait until the agents are online', zh: '等待 leader 检测到代理节点' };
  const work = stepTitle('start', workers.nodes);
  return [
    ...start('controller', titles.start),
    ...(elects ? [clusterStage(awaitLeader, elect, known, 2 * MINUTE, 'leader')] : []),
    ...start('agent', { en: 'Start the agents', zh: '启动代理节点' }),
    ...(agents.nodes.length > 0 ? [clusterStage(awaitAgents, see, agents, 2 * MINUTE, 'agents-online')] : []),
    ...(workers.nodes.length > 0 ? [clusterStage(startNodesAction, work, workers, 5 * MINUTE, 'nodes')] : []),
    ...stageOf('nodes-ready', titles.ready, locations.filter((at) => at.nodes.length > 0).map(proofStep)),
  ];
}
