// Looks at a cluster's containers outside a run.
import 'server-only';
import pMap from 'p-map';
import { mountOf } from '@/lib/cluster/installations/containers/mounts';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { type AppError, isAppError } from '@/lib/core/errors/errors';
import { isMountable } from '@/lib/core/topology/mountable';
import { skipHost } from '../learn';
import { withSources } from '../outside-run';
import { NODES_AT_ONCE } from '../review';
import { effectiveSettings, type Sources } from '../sources';
import { misplaced } from './mount-findings';
import { nextContainer } from './next-container';
import {
  type ContainerState,
  containerOf,
  dataInside,
  heldIn,
  recordedImage,
  type Written,
  writtenWith,
} from './state';

export interface ContainerReport extends ContainerState {
  /** The image that Deck installed. */
  recorded?: { image: string; imageId: string } | undefined;
  /** Data directories that exist only in the present container. */
  inside: Written[];
  held: string[];
}

export type ContainerInspection = ContainerReport | { node: NodeArgs; unreachable: AppError };

export async function inspectContainers(clusterId: string): Promise<ContainerInspection[]> {
  const cluster = await resolveCluster(clusterId);
  const owners = cluster.installations
    .filter(({ project, watchedOnly }) => project && !watchedOnly)
    .flatMap(({ controller, agent }) => [controller ?? [], agent ?? []].flat());
  const report = async (sources: Sources, node: NodeArgs): Promise<ContainerInspection[]> => {
    try {
      const state = await containerOf(sources, node);
      if (!state) return [];
      const recorded = await recordedImage(sources, node);
      return [
        { ...state, recorded, inside: await dataInside(sources, state), held: await heldIn(sources, state) },
      ];
    } catch (error) {
      if (!isAppError(error)) throw error;
      return [{ node, unreachable: error }];
    }
  };
  return withSources(cluster, async (sources) =>
    (await pMap(owners, (node) => report(sources, node), { concurrency: NODES_AT_ONCE })).flat(),
  );
}

/**
 * Returns the groups of nodes that must be down together, each with its agent first, so that their container can be
 * replaced: it lacks a mount for a chosen node, or it is out of date and all its nodes are chosen. `clusterCfg` is
 * about to be saved. A run that `onlyStarts` may stop nothing but an agent.
 */
export function containerGroups(
  cluster: ResolvedCluster,
  chosen: string[],
  { clusterCfg, onlyStarts }: { clusterCfg?: string | undefined; onlyStarts: boolean },
): Promise<string[][]> {
  const isChosen = (alias: string): boolean => chosen.includes(alias);
  const agents = cluster.installations.flatMap(({ project, agent, nodes, watchedOnly }) =>
    project && agent && !watchedOnly && nodes.some(({ alias }) => isChosen(alias)) ? agent : [],
  );
  const groupOf = async (sources: Sources, node: NodeArgs): Promise<string[] | undefined> => {
    const container = await nextContainer(sources, { node, purpose: 'start', changes: [] });
    if (!container?.present || container.isIdle || container.inside.length > 0) return undefined;
    const { members, running, present } = container;
    if (onlyStarts && running.some((alias) => alias !== node.alias)) return undefined;
    const lacks = (each: NodeArgs): boolean =>
      (clusterCfg === undefined
        ? misplaced(container, each.alias)
        : writtenWith(each, effectiveSettings(each, clusterCfg, [])).filter(
            ({ path }) => !mountOf(present.mounts, path),
          )
      ).some(({ path }) => isMountable(path));
    const isDue =
      members.some((each) => each !== node && isChosen(each.alias) && lacks(each)) ||
      (present.isOutdated && (onlyStarts || running.every(isChosen)));
    const aliases = members.map(({ alias }) => alias);
    return isDue
      ? aliases.filter((alias, at) => at === 0 || running.includes(alias) || isChosen(alias))
      : undefined;
  };
  return withSources(cluster, async (sources) => {
    const found = await pMap(agents, (node) => groupOf(sources, node).catch(skipHost), {
      concurrency: NODES_AT_ONCE,
    });
    return found.filter((group) => group !== undefined);
  });
}
