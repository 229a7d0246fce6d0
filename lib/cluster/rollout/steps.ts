import type { ControllersArgs } from '@/lib/cluster/installations/args';
import { agentsOf, type ClusterContext, controllersOf, ledOf, nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Text } from '@/lib/core/text';
import { isStandalone } from '@/lib/core/topology/roles';
import type { PlanStage, PlanStep } from '@/lib/runs/plan';
import { clusterStage, MINUTE, type Plannable, stepOn } from '@/lib/runs/steps';
import type { CheckOperationArgs } from './args';
import { checkOperation } from './check-operation';

/** A safe shutdown first flushes caches and finishes transactions. */
export const STOP_MS = 10 * MINUTE;

/** Returns a step for one node. Its key includes the alias, because a host can have several nodes. */
export function nodeStep<A extends object>(
  action: Plannable<A>,
  node: NodeArgs,
  title: Text,
  args: NoInfer<A>,
  timeoutMs: number,
): PlanStep {
  return { ...stepOn(node, action, title, args, timeoutMs), key: `${action.name}@${node.alias}` };
}

/** Returns all nodes of the cluster: controllers, agents, then data and compute nodes. */
export function allNodes(context: ClusterContext): NodeArgs[] {
  return [...controllersOf(context), ...agentsOf(context), ...ledOf(context)];
}

/** Returns the agent that starts this node. */
export function agentFor({ installations }: ClusterContext, node: NodeArgs): NodeArgs | undefined {
  return installations.find((each) => nodesIn(each).some(({ alias }) => alias === node.alias))?.agent;
}

/** Returns the controllers that cluster-wide steps query. */
export function controllersArgs(context: ClusterContext): ControllersArgs {
  return { clusterId: context.owner.clusterId, controllers: controllersOf(context) };
}

/** Returns the titles of the stages that clusters and standalone servers share. */
export function stageTitles(context: ClusterContext): Record<'start' | 'stop' | 'ready' | 'verify', Text> {
  if (isStandalone({ nodes: controllersOf(context) }))
    return {
      start: { en: 'Start the server', zh: '启动节点' },
      stop: { en: 'Stop the server', zh: '停止节点' },
      ready: { en: 'Wait until the server is ready', zh: '等待节点就绪' },
      verify: { en: 'Verify the server', zh: '验证节点' },
    };
  return {
    start: { en: 'Start the controllers', zh: '启动控制节点' },
    stop: { en: 'Stop the controllers', zh: '停止控制节点' },
    ready: { en: 'Wait until the data and compute nodes are ready', zh: '等待数据节点和计算节点就绪' },
    verify: { en: 'Verify the cluster', zh: '验证集群' },
  };
}

const verbs = { start: ['Start', '启动'], stop: ['Stop', '停止'] } as const;

/** Returns the title of a start or stop step: a single node by name, several as data and compute nodes. */
export function stepTitle(verb: keyof typeof verbs, [node, ...more]: NodeArgs[]): Text {
  const [en, zh] = verbs[verb];
  if (!node || more.length > 0) return { en: `${en} data and compute nodes`, zh: `${zh}数据节点和计算节点` };
  return { en: `${en} ${node.alias} on ${node.address}`, zh: `在 ${node.address} 上${zh} ${node.alias}` };
}

/** Returns the stage that rejects an unsafe operation just before it starts. */
export function checkStage(
  context: ClusterContext,
  rest: Omit<CheckOperationArgs, keyof ControllersArgs>,
): PlanStage {
  const title = { en: 'Check that the operation is safe to run now', zh: '确认当前可以执行' };
  const args: CheckOperationArgs = { ...controllersArgs(context), ...rest };
  return clusterStage(checkOperation, title, args, MINUTE, 'check');
}
