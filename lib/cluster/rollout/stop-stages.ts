import { type ClusterContext, nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Text } from '@/lib/core/text';
import { isWorker } from '@/lib/core/topology/nodes';
import type { PlanStage, PlanStep } from '@/lib/runs/plan';
import { clusterStage, MINUTE, type Plannable, stage, stageOf, stepOn } from '@/lib/runs/steps';
import type { HoldArgs, RoundArgs, StopArgs, StopNodesArgs } from './args';
import { holdServices, releaseServices } from './hold';
import { allNodes, controllersArgs, STOP_MS, stageTitles, stepTitle } from './steps';
import { stopNodesAction } from './stop-nodes';
import { stopAgent, stopController } from './stop-process';

function steps(
  { installations }: ClusterContext,
  nodes: NodeArgs[],
  action: Plannable<HoldArgs>,
  { en, zh }: Text,
): PlanStep[] {
  const chosen = new Set(nodes.map(({ alias }) => alias));
  return installations
    .filter((at) => nodesIn(at).some(({ alias }) => chosen.has(alias)))
    .map((at) => {
      const location = at.number > 1 ? `${at.address}:${at.dir}` : at.address;
      const args: HoldArgs = { dir: at.dir };
      return stepOn(at, action, { en: `${en} ${location}`, zh: `${zh} ${location}` }, args, MINUTE);
    });
}

function workers(
  context: ClusterContext,
  key: string,
  nodes: NodeArgs[],
  more: Pick<StopNodesArgs, 'round' | 'again'>,
): PlanStage[] {
  const own = nodes.filter(isWorker);
  const args: StopNodesArgs = { ...controllersArgs(context), nodes: own, ...more };
  return own.length > 0 ? [clusterStage(stopNodesAction, stepTitle('stop', own), args, STOP_MS, key)] : [];
}

/** Returns the stages that stop these nodes, or the whole cluster: data and compute nodes, agents, then controllers. In a round, the other nodes keep serving. */
export function stopStages(
  context: ClusterContext,
  nodes: NodeArgs[] = allNodes(context),
  round?: RoundArgs,
  majority?: StopArgs['majority'],
): PlanStage[] {
  const chosen = new Set(nodes.map(({ alias }) => alias));
  const more = round && { round };
  const stop = (role: 'controller' | 'agent') =>
    context.installations.flatMap((at) => {
      const node = at[role];
      if (!node || !chosen.has(node.alias)) return [];
      const args: StopArgs = { node, ...more, ...(majority && role === 'controller' && { majority }) };
      return [
        stepOn(
          at,
          role === 'controller' ? stopController : stopAgent,
          stepTitle('stop', [node]),
          args,
          STOP_MS,
        ),
      ];
    });
  return [
    ...workers(context, 'stop-nodes', nodes, { ...more }),
    ...stageOf('stop-agents', { en: 'Stop the agents', zh: '停止代理节点' }, stop('agent')),
    ...stageOf('stop-controllers', stageTitles(context).stop, stop('controller')),
  ];
}

/**
 * Returns the stage that stops any nodes that came back up after a stop. Until the controllers stop too, the leader
 * restarts nodes that it finds offline (datanodeRestartInterval, V-OPS-03).
 */
export function stopAgainStages(
  context: ClusterContext,
  nodes: NodeArgs[] = allNodes(context),
  round?: RoundArgs,
): PlanStage[] {
  const title = { en: 'Verify that all nodes have stopped', zh: '确认所有节点均已停止' };
  return workers(context, 'still', nodes, { ...(round && { round }), again: true }).map((at) => ({
    ...at,
    title,
    steps: at.steps.map((step) => ({ ...step, title, key: `${step.key}-again` })),
  }));
}

/**
 * Returns the stages that stop these nodes, or the whole cluster, so that nothing starts them before
 * `releaseStage`: neither their services at boot nor the leader.
 */
export function heldStopStages(...chosen: Parameters<typeof stopAgainStages>): PlanStage[] {
  const [context, nodes = allNodes(context)] = chosen;
  const title = {
    en: 'Prevent the systemd services that Deck installed from starting nodes',
    zh: '禁止 Deck 安装的系统服务拉起节点',
  };
  const hold = steps(context, nodes, holdServices, {
    en: 'Suspend any Deck services on',
    zh: '暂停 Deck 的系统服务',
  });
  return [stage('hold', title, hold), ...stopStages(...chosen), ...stopAgainStages(...chosen)];
}

/** Returns the stage that lets services start these nodes (by default all) again. */
export function releaseStage(context: ClusterContext, nodes: NodeArgs[] = allNodes(context)): PlanStage {
  const title = { en: 'Let systemd start nodes again', zh: '恢复系统服务' };
  const release = { en: 'Re-enable the services on', zh: '恢复系统服务' };
  return stage('release', title, steps(context, nodes, releaseServices, release));
}
