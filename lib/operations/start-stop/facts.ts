import { consoleAccount } from '@/lib/cluster/records/console-account';
import { controllersOf } from '@/lib/cluster/records/layout';
import { hostsInMaintenance, keepsDown } from '@/lib/cluster/records/maintenance';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { agentsMustGoFirst } from '@/lib/cluster/revisions/restart-marks';
import { operateFacts } from '@/lib/cluster/rollout/gather-facts';
import type { OperateFacts, OperateVerb } from '@/lib/cluster/rollout/operate-facts';
import type { ReviewContext } from '@/lib/runs/review-context';
import { containerGroups } from '@/lib/safety/next-start/containers/inspect';
import { findHolds } from './stray-holds';

/** The whole cluster goes down and comes up in the safe order, without regard to quorum and replicas. */
export const isWholeCluster = (
  verb: OperateVerb,
  { spec }: ResolvedCluster,
  aliases: string[] | undefined,
): boolean => (!aliases || spec.nodes.length === 1) && verb !== 'rolling-restart';

export interface OperateOptions {
  /** What the review has seen. Without it, Deck asks the controllers again. */
  context?: ReviewContext;
  /** The new cluster.cfg, if the run saves one before the nodes start. */
  clusterCfg?: string | undefined;
}

export async function gatherOperateFacts(
  verb: OperateVerb,
  cluster: ResolvedCluster,
  aliases: string[] | undefined,
  { context, clusterCfg }: OperateOptions,
): Promise<OperateFacts> {
  const { id, spec } = cluster;
  const mayRemount = cluster.containerized && verb !== 'stop' && (verb !== 'restart' || aliases);
  // A host that is still entering maintenance may have running nodes, so a stop includes it.
  const maintained = (await hostsInMaintenance(id)).filter((host) =>
    verb === 'stop' ? host.phase === 'down' : keepsDown(host),
  );
  const away = maintained.flatMap((host) => host.aliases);
  const chosen = (aliases ?? spec.nodes.map(({ alias }) => alias)).filter((alias) => !away.includes(alias));
  const askCluster = async (): Promise<OperateFacts> => {
    const together = mayRemount
      ? await containerGroups(cluster, chosen, { clusterCfg, onlyStarts: verb === 'start' })
      : [];
    const grouped = together.length > 0 && { together };
    if (isWholeCluster(verb, cluster, aliases))
      return { leader: null, controllersUp: [], online: [], ...grouped };
    const controllers = controllersOf(cluster);
    const facts = await operateFacts({
      clusterId: id,
      spec,
      controllers,
      installations: cluster.installations,
      operation: verb,
      aliases: aliases && [...aliases, ...together.flat()],
      together,
      context,
      account: () => consoleAccount(id, controllers),
    });
    return { ...facts, ...grouped };
  };
  const [facts, held, agentsFirst] = await Promise.all([
    askCluster(),
    verb === 'start' || verb === 'restart' ? findHolds(cluster, chosen) : undefined,
    verb === 'rolling-restart' && agentsMustGoFirst(cluster),
  ]);
  return {
    ...facts,
    ...(away.length > 0 && { maintained }),
    ...(held && { held }),
    ...(agentsFirst && { agentsFirst }),
  };
}
