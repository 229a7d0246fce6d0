// Whether nodes can start although no stop is under review: those that are down, and those whose config is saved for later.
import 'server-only';
import { clusterPlugins } from '@/lib/cluster/plugins/inventory';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { ConfigView } from '@/lib/cluster/revisions/types';
import { configView } from '@/lib/cluster/revisions/view';
import { startedBefore } from '@/lib/cluster/workloads/downtimes';
import { readWorkloads } from '@/lib/cluster/workloads/read';
import type { ConfigDocument } from '@/lib/core/config/document';
import type { Finding } from '@/lib/core/findings/finding';
import { addedFindings } from '@/lib/core/findings/merge-findings';
import { fitsServer } from '@/lib/inventory/plugins/description';
import type { Plan } from '@/lib/runs/plan';
import type { ClusterState } from '@/lib/state/types';
import { preloadFindings, startFindings } from './start-findings';

/** The config files that a run saves, and the texts that they replace. */
export type NextConfig = (Pick<ConfigDocument, 'key' | 'text'> & { base: string })[];

/** Other runs that start nodes may replace their files first. */
const KEEP_FILES = ['start', 'restart', 'rolling-restart', 'maintenance-leave', 'configure'];
const LOAD_SETTINGS =
  /^.*\b(preloadModules|pluginDir|moduleDir|dolphinModulePath|init|script|startup|postStart)\s*=.*$/gim;

/** How the config of the next start differs from the cluster's spec. */
export interface Differences {
  next?: NextConfig | undefined;
  /** Parameters as they were read from the hosts, which includes hand edits. */
  seen?: string[];
}

/** Most clusters load nothing at start, and then their hosts need not be searched. */
export const mayPreload = ({ spec }: Pick<ResolvedCluster, 'spec'>, differences: Differences): boolean =>
  JSON.stringify([spec, differences]).includes('preloadModules');

const changesLoads = (next: NextConfig): boolean =>
  next.some(({ base, text }) => String(base.match(LOAD_SETTINGS)) !== String(text.match(LOAD_SETTINGS)));

/** Returns the config files as the next start will read them. */
export async function plannedConfig(clusterId: string, next: NextConfig): Promise<ConfigView> {
  const view = await configView(clusterId, { fresh: true });
  const documents = view.documents.map((each) => ({
    ...each,
    text: next.find(({ key }) => key === each.key)?.text ?? each.text,
  }));
  return { ...view, documents };
}

/** Returns the plugins and modules that these stopped nodes would miss at their start. */
export async function stoppedFindings(
  cluster: ResolvedCluster,
  { nodes, unfinished, activeRun }: ClusterState,
  aliases: string[],
  { next = [], seen }: Differences,
): Promise<Finding[]> {
  if (aliases.length === 0 || !mayPreload(cluster, { next, seen })) return [];
  const installations = cluster.installations.filter((at) =>
    nodesIn(at).some(({ alias }) => aliases.includes(alias)),
  );
  const surveyed = await clusterPlugins({ ...cluster, installations }, await plannedConfig(cluster.id, next));
  // The node cannot say its version, and an upgrade changes its files before Deck's records.
  const isUpgrading = [...unfinished, activeRun].some((each) => /upgrade|rollback/.test(each?.kind ?? ''));
  return surveyed.nodes.flatMap((found) => {
    if (!aliases.includes(found.alias)) return [];
    const last = nodes.find(({ alias }) => alias === found.alias)?.version;
    return preloadFindings(found, { isVersionSure: !isUpgrading && fitsServer(last, found.server) === true });
  });
}

/** Returns only what the save adds, so that it hinders neither a repair nor an unrelated change. */
async function savedFindings(
  cluster: ResolvedCluster,
  aliases: string[],
  next: NextConfig,
): Promise<Finding[]> {
  if (aliases.length === 0 || !changesLoads(next)) return [];
  const nodes = cluster.installations.flatMap(nodesIn).filter(({ alias }) => aliases.includes(alias));
  const works = await readWorkloads(cluster.id, nodes);
  const findingsWith = async (files: NextConfig): Promise<Finding[]> =>
    (await clusterPlugins(cluster, await plannedConfig(cluster.id, files))).nodes.flatMap((found) => {
      if (!aliases.includes(found.alias)) return [];
      const work = works.find(({ node, state }) => node.alias === found.alias && state === 'read');
      return work ? startFindings(work, found) : preloadFindings(found, { isVersionSure: false });
    });
  const after = await findingsWith(next);
  return after.length > 0 ? addedFindings(await findingsWith([]), after) : [];
}

/** Returns why the nodes that a plan starts from a stop, or leaves running with new settings, may not start. */
export async function laterStartFindings(
  cluster: ResolvedCluster,
  state: ClusterState,
  plan: Plan,
  { stopping, ...differences }: Differences & { stopping: ReadonlySet<string> },
): Promise<Finding[]> {
  const started = KEEP_FILES.includes(plan.kind) ? startedBefore(plan).map(({ alias }) => alias) : [];
  const stopped = state.nodes.flatMap(({ alias, condition }) =>
    started.includes(alias) && ['down', 'stopped', 'held'].includes(condition) ? alias : [],
  );
  const untouched = state.nodes.flatMap(({ alias }) =>
    stopping.has(alias) || stopped.includes(alias) ? [] : alias,
  );
  return [
    ...(await stoppedFindings(cluster, state, stopped, differences)),
    ...(await savedFindings(cluster, untouched, differences.next ?? [])),
  ];
}
