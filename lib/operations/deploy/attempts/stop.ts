// Stops the nodes of unfinished deployments. Their steps declare no effects: the engine's rules know nodes only by the
// draft's present aliases, and protect a service that has not begun.
import 'server-only';
import { z } from 'zod';
import { hostAction } from '@/lib/cluster/installations/remote';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { runningOf } from '@/lib/cluster/rollout/running';
import { STOP_MS } from '@/lib/cluster/rollout/steps';
import { stopNodesAction } from '@/lib/cluster/rollout/stop-nodes';
import { stopAgent, stopController } from '@/lib/cluster/rollout/stop-process';
import { Site } from '@/lib/cluster/storage/own-names';
import { isAppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { isWorker } from '@/lib/core/topology/nodes';
import { holdsMetadata } from '@/lib/core/topology/roles';
import { ownSites } from '@/lib/operations/destroy/survey';
import type { HostContext } from '@/lib/runs/action';
import type { PlanStage } from '@/lib/runs/plan';
import { stageOf, stepOn } from '@/lib/runs/steps';
import type { HostSites } from './record';

/** Another program on a node's port is a common cause of the failure. It is left alone. */
function unlessForeign(error: unknown): void {
  if (!isAppError(error) || error.code !== 'STOP-UNIDENTIFIED') throw error;
}

async function stopWorkers(ctx: HostContext, all: NodeArgs[]): Promise<void> {
  const nodes = (await runningOf(ctx, all.filter(isWorker))).map(({ node }) => node);
  if (nodes.length === 0) return;
  const { clusterId } = ctx;
  // Any leader that these nodes name may be another cluster's.
  await stopNodesAction
    .apply(ctx, { clusterId, controllers: nodes, nodes, bySignal: true })
    .catch(unlessForeign);
}

/** Stops the controllers or the other nodes of these installations, if they still have the cluster's marker. */
export async function stopSites(ctx: HostContext, sites: Site[], controllers: boolean): Promise<void> {
  const nodes = (await ownSites(ctx, sites)).flatMap((site) => site.nodes);
  if (controllers) {
    for (const node of nodes.filter(holdsMetadata))
      await stopController.apply(ctx, { node }).catch(unlessForeign);
    return;
  }
  await stopWorkers(ctx, nodes);
  for (const node of nodes.filter(({ role }) => role === 'agent'))
    await stopAgent.apply(ctx, { node }).catch(unlessForeign);
  // Until its agent is gone, the leader may start a node again.
  await stopWorkers(ctx, nodes);
}

const Args = z.object({ sites: z.array(Site), controllers: z.boolean() });

export const stopAttempt = hostAction<z.infer<typeof Args>>({
  name: 'stop-attempt',
  impact: 'disruptive',
  isRepeatable: true,
  args: Args,
  describe: ({ sites, controllers }) => ({
    commands: sites.flatMap(({ dir, nodes }) =>
      nodes
        .filter((node) => holdsMetadata(node) === controllers)
        .map(({ alias, port }) => `# stop ${alias} on port ${port}, if it runs from ${dir}`),
    ),
  }),
  apply: (ctx, { sites, controllers }) => stopSites(ctx, sites, controllers),
});

function titleOf(hosts: HostSites[], controllers: boolean): Text {
  if (!controllers) return { en: 'Stop the earlier nodes and agents', zh: '停止此前的节点和代理节点' };
  const nodes = hosts.flatMap(({ sites }) => sites.flatMap((site) => site.nodes));
  return nodes.some(({ role }) => role === 'controller')
    ? { en: 'Stop the earlier controllers', zh: '停止此前的控制节点' }
    : { en: 'Stop the earlier server', zh: '停止此前的单节点' };
}

/** Returns the stages that stop these hosts' nodes in DolphinDB's order. */
export const stopAttemptStages = (hosts: HostSites[]): PlanStage[] =>
  [false, true].flatMap((controllers) => {
    const key = controllers ? 'stop-earlier-controllers' : 'stop-earlier-nodes';
    const steps = hosts
      .filter(({ sites }) =>
        sites.some(({ nodes }) => nodes.some((node) => holdsMetadata(node) === controllers)),
      )
      .map((host) => {
        const title = {
          en: `Stop the earlier nodes on ${host.address}`,
          zh: `停止 ${host.address} 上此前的节点`,
        };
        const step = stepOn(host, stopAttempt, title, { sites: host.sites, controllers }, STOP_MS);
        return { ...step, key: `${key}@${host.address}` };
      });
    return stageOf(key, titleOf(hosts, controllers), steps);
  });
