// The leader starts a data or compute node through its agent, so a run must not stop one whose agent is down.
import type { NodeArgs } from '@/lib/cluster/records/node';
import { contextOf, type ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { agentRefusal } from '@/lib/cluster/rollout/refusals';
import { startNodesAction } from '@/lib/cluster/rollout/start-nodes';
import { agentFor } from '@/lib/cluster/rollout/steps';
import type { Downtime } from '@/lib/cluster/workloads/downtimes';
import type { Finding } from '@/lib/core/findings/finding';
import type { PlanStep } from '@/lib/runs/plan';
import { effectsOf } from '@/lib/runs/registry';
import type { ClusterState, NodeState } from '@/lib/state/types';
import { nodesThat } from '../next-start/affected-nodes';

const isOut = ({ condition, inContact }: NodeState): boolean =>
  inContact === 'no' || ['down', 'stopped', 'held'].includes(condition);

/** Returns whether the pending steps start a node where it is now, without starting its agent first. */
function reliesOn(agent: NodeArgs, { alias }: NodeArgs, pending: PlanStep[]): boolean {
  const start = pending.find((step) =>
    effectsOf(step).starts.some((each) => [alias, agent.alias].includes(each)),
  );
  return (
    start?.action === startNodesAction.name &&
    nodesThat(start, 'starts').some((node) => node.alias === alias && node.hostId === agent.hostId)
  );
}

/** Returns the blockers for the nodes that these downtimes would stop and could not start again. */
export function agentFindings(
  cluster: ResolvedCluster,
  state: ClusterState,
  downtimes: Downtime[],
  pending: PlanStep[],
): Finding[] {
  return downtimes
    .flatMap(({ nodes }) => nodes)
    .flatMap((node) => {
      const agent = agentFor(contextOf(cluster), node);
      if (!agent || !state.nodes.some((each) => each.alias === agent.alias && isOut(each))) return [];
      return reliesOn(agent, node, pending)
        ? { ...agentRefusal([node], [agent]), covers: [agent.alias] }
        : [];
    });
}
