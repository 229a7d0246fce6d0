// A controller that restarts nodes can forget that one was stopped on purpose, but it needs the node's agent.
import type { NodeArgs } from '@/lib/cluster/records/node';
import { contextOf, type ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { OperateFacts } from '@/lib/cluster/rollout/operate-facts';
import { agentFor } from '@/lib/cluster/rollout/steps';
import { stopProcessPreflight } from '@/lib/cluster/rollout/stop-preflight';
import { stopStages } from '@/lib/cluster/rollout/stop-stages';
import { type Finding, forbids, isQuestion } from '@/lib/core/findings/finding';
import { isWorker } from '@/lib/core/topology/nodes';
import type { Plan } from '@/lib/runs/plan';
import { agentStays } from './findings';
import type { NodeStorage } from './storage';

/** Returns the agent that stops together with the node, if one has to and can. */
export async function agentToStop(
  cluster: ResolvedCluster,
  { node, remote }: NodeStorage,
  { restart, restartUnknown }: OperateFacts,
): Promise<{ agent?: NodeArgs; findings: Finding[] }> {
  const context = contextOf(cluster);
  const agent = isWorker(node) && (restart || restartUnknown) ? agentFor(context, node) : undefined;
  if (!agent) return { findings: [] };
  // Such a leader would restart the node in any case.
  if (restart?.level === 'OFFLINE') return { agent, findings: [] };
  const stages = stopStages(context, [agent, node]);
  const step = stages.at(-1)?.steps[0] ?? remote.step;
  const plan: Plan = { version: 1, kind: 'move-directory', title: step.title, stages };
  const found = await stopProcessPreflight({ ...remote, step, plan }, agent);
  const obstacle = found.find((each) => forbids(each) || isQuestion(each));
  return obstacle ? { findings: [agentStays(node, obstacle.message)] } : { agent, findings: [] };
}
