import 'server-only';
import { clusterPlugins, startSettings } from '@/lib/cluster/plugins/inventory';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { membersUp } from '@/lib/cluster/workloads/await-groups';
import { downtimesOf } from '@/lib/cluster/workloads/downtimes';
import { inventoryFindings, unknownFindings } from '@/lib/cluster/workloads/findings';
import { itemsOf } from '@/lib/cluster/workloads/items';
import { groupsOf, planQuorumFindings } from '@/lib/cluster/workloads/quorum';
import { readBeforeStop } from '@/lib/cluster/workloads/read';
import type { Workload } from '@/lib/cluster/workloads/types';
import type { Finding } from '@/lib/core/findings/finding';
import type { Plan } from '@/lib/runs/plan';
import type { ReviewContext } from '@/lib/runs/review-context';
import { directoryFindings } from './directory-findings';
import { type Differences, laterStartFindings, mayPreload, plannedConfig } from './later-starts';
import { readStartScripts } from './read-scripts';
import { scriptedBy, withScript } from './scripted';
import { handLoaded, startFindings } from './start-findings';

/** Says what a stop does to the work of these nodes, and which of them may not start again. */
export async function workFindings(
  cluster: ResolvedCluster,
  works: Workload[],
  { next = [], seen }: Differences = {},
): Promise<Finding[]> {
  const nodes = cluster.installations.flatMap(nodesIn);
  const loads =
    works.some(({ plugins, preloaded }) => plugins?.length || preloaded?.length) ||
    mayPreload(cluster, { next, seen });
  const stores = works.some(({ directories = {} }) => Object.keys(directories).length > 0);
  const scripted = new Set(
    works.flatMap((work) => itemsOf(work, nodes).flatMap((item) => scriptedBy(work.node.alias, item) ?? [])),
  );
  const config = loads || stores || scripted.size > 0 ? await plannedConfig(cluster.id, next) : undefined;
  const surveyed = loads ? (await clusterPlugins(cluster, config)).nodes : [];
  const scripts = config && (await readStartScripts(cluster.installations, scripted, config));
  const findings = works.flatMap((work) => {
    if (work.state === 'down') return [];
    const { alias } = work.node;
    const found = surveyed.find((each) => each.alias === alias);
    const plugins = found ? handLoaded(work, found) : work.plugins;
    const items = itemsOf({ ...work, plugins }, nodes).map((item) => {
      const tokens = scripts?.tokens.get(scriptedBy(alias, item) ?? '');
      return tokens ? withScript(alias, item, tokens) : item;
    });
    return [
      ...(found ? startFindings(work, found) : []),
      ...(config ? directoryFindings(work, startSettings(work.node, config)) : []),
      ...inventoryFindings(alias, items),
    ];
  });
  return [...findings, ...(scripts?.notes ?? [])];
}

/** Returns the findings about streams, jobs and plugins for any plan. Read-only. */
export async function reviewWork(
  cluster: ResolvedCluster,
  plan: Plan,
  context: ReviewContext,
  differences: Differences,
): Promise<Finding[]> {
  const downtimes = downtimesOf(plan);
  const stopping = new Set(downtimes.flatMap(({ nodes }) => nodes.map(({ alias }) => alias)));
  const later = await laterStartFindings(cluster, context.state, plan, { ...differences, stopping });
  if (stopping.size === 0) return later;
  const nodes = cluster.installations.flatMap(nodesIn);
  const works = await readBeforeStop(
    cluster,
    nodes.filter(({ alias }) => stopping.has(alias)),
    context,
  );
  const groups = groupsOf(
    works.filter(({ state }) => state !== 'down'),
    cluster.spec,
  );
  return [
    ...planQuorumFindings(downtimes, groups, await membersUp(groups, nodes, works)),
    ...(await workFindings(cluster, works, differences)),
    ...later,
    ...unknownFindings(works),
  ];
}
