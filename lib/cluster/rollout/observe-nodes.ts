import 'server-only';
import pMap from 'p-map';
import { answers } from '@/lib/cluster/installations/process/node-watch';
import type { Running } from '@/lib/cluster/installations/process/running-nodes';
import { askControllers } from '@/lib/cluster/installations/sessions/controllers';
import { controllersOf, nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { isAppError } from '@/lib/core/errors/errors';
import { groupBy } from '@/lib/core/group-by';
import type { ActionContext } from '@/lib/runs/action';
import type { Plan } from '@/lib/runs/plan';
import { planHosts, planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import type { NodeObserver, ObservedNodes } from '@/lib/runs/watch';
import { hostsSkippedBy } from './note-skipped';
import { nodesOfSteps } from './plan-position';
import { runningOf } from './running';

const HOSTS_AT_ONCE = 20;

/** A node that the run adds or moves is only in the plan until the run records it. */
function startedNodes(plan: Plan): NodeArgs[] {
  return nodesOfSteps(planSteps(plan).filter((step) => effectsOf(step).starts.length > 0));
}

/** The run's own connections only reach the hosts that its plan names. */
function scan(ctx: ActionContext, inPlan: boolean, hostId: string, nodes: NodeArgs[]): Promise<Running[]> {
  if (inPlan) return runningOf(ctx, nodes);
  return onHost(hostId, (conn) => runningOf({ ...ctx, connect: async () => conn }, nodes));
}

/** Finds the running nodes of a cluster by their processes. For hosts that SSH does not reach, it queries the leader, then the nodes. */
export const observeNodes: NodeObserver = async ({ plan, ...run }) => {
  const [step] = planSteps(plan);
  const seen: ObservedNodes = { running: new Map(), unknown: new Set() };
  if (!step) return seen;
  const cluster = await resolveCluster(run.clusterId);
  // A destroyed cluster has no nodes to lose.
  if (cluster.installations.length === 0) return undefined;
  const watchedOnly = new Set(cluster.installations.flatMap((at) => (at.watchedOnly ? [at.hostId] : [])));
  const inPlan = new Set(planHosts(plan));
  const nodes = [...cluster.installations.flatMap(nodesIn), ...startedNodes(plan)];
  const skipped = hostsSkippedBy(plan);
  const unreached: NodeArgs[] = [];
  const scanHost = async ([hostId, own]: [string, NodeArgs[]]): Promise<unknown> => {
    if (skipped.includes(hostId)) return own.map(({ alias }) => seen.unknown.add(alias));
    if (watchedOnly.has(hostId)) return unreached.push(...own);
    try {
      for (const { node, process } of await scan({ ...run, step }, inPlan.has(hostId), hostId, own))
        seen.running.set(node.alias, `${hostId} ${process.pid} ${process.startedAt}`);
    } catch (error) {
      run.signal.throwIfAborted();
      if (!isAppError(error)) throw error;
      unreached.push(...own);
    }
  };
  await pMap(
    groupBy(nodes, ({ hostId }) => hostId),
    scanHost,
    { concurrency: HOSTS_AT_ONCE },
  );
  const open = unreached.filter(({ alias }) => !seen.running.has(alias));
  if (open.length === 0) return seen;
  const view = await askControllers(controllersOf(cluster));
  const ask = async (node: NodeArgs): Promise<unknown> => {
    const { alias } = node;
    if (!view.leader) return seen.unknown.add(alias);
    const isOnline = view.nodes.some((row) => row.alias === alias && row.online);
    // A new leader lists a node as offline until its first heartbeat.
    const runs = isOnline || (await answers(node).catch(() => undefined));
    if (runs) seen.running.set(alias, undefined);
    if (runs === undefined) seen.unknown.add(alias);
  };
  await pMap(open, ask, { concurrency: HOSTS_AT_ONCE });
  return seen;
};
