import 'server-only';
import { type Access, fullAccess, visibleClusters } from '@/lib/core/access/access';
import { environmentOf } from '@/lib/core/names/cluster-environment';
import { isStandalone } from '@/lib/core/topology/roles';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { forNodes, ofMember } from '@/lib/inventory/hosts/node-address';
import { versionName } from '@/lib/inventory/packages/name';
import { db } from '@/lib/platform/db/client';
import type { Prisma } from '@/lib/platform/db/generated/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { activeStatuses } from '@/lib/runs/transitions';
import { unconfirmed } from './console-account';
import { destroyedOf } from './destroyed';
import { noSuchCluster, specOf } from './resolve-cluster';
import { ClusterProgress, type ClusterSummary, type ClusterView } from './schemas';

const include = {
  hosts: {
    include: { host: { select: { id: true, name: true, address: true, nodeAddress: true } } },
    orderBy: { position: 'asc' },
  },
  package: { select: { version: true, variant: true, image: true } },
  runs: { where: { status: { in: activeStatuses } }, select: { id: true } },
} satisfies Prisma.ClusterInclude;

type Stored = Prisma.ClusterGetPayload<{ include: typeof include }>;

function summary(cluster: Omit<Stored, 'hosts' | 'spec'>, hosts: number, spec?: ClusterSpec): ClusterSummary {
  const destroyed = destroyedOf(cluster)?.state;
  const [run] = cluster.runs;
  const environment = environmentOf(cluster.environment);
  const version = cluster.package ? versionName(cluster.package) : undefined;
  return {
    id: cluster.id,
    name: cluster.name,
    ...(environment && { environment }),
    deployed: cluster.deployedAt !== null,
    ...(destroyed && { destroyed }),
    hosts,
    nodes: spec?.nodes.length ?? 0,
    ha: spec?.ha ?? false,
    ...(spec?.nodes.length === 1 && isStandalone(spec) && { standalone: true }),
    updatedAt: cluster.updatedAt.toISOString(),
    ...(version ? { version } : {}),
    ...(run ? { activeRun: run.id } : {}),
  };
}

async function readClusters(access: Access): Promise<ClusterSummary[]> {
  const clusters = await db().cluster.findMany({
    where: { id: visibleClusters(access) },
    omit: { spec: true },
    include: { package: include.package, runs: include.runs, _count: { select: { hosts: true } } },
    orderBy: { name: 'asc' },
  });
  return Promise.all(clusters.map(async (each) => summary(each, each._count.hosts, await specOf(each))));
}

const allClusters = sharedValue('page-clusters', () => readClusters(fullAccess));

/** Returns all clusters and drafts, sorted by name. The caller must not change them. */
export const listClusters = (access: Access = fullAccess): Promise<ClusterSummary[]> =>
  access.deck ? allClusters() : readClusters(access);

/** Returns the deployed clusters with their node aliases, sorted by name. */
export async function clusterNodes(
  access: Access = fullAccess,
): Promise<{ id: string; name: string; nodes: string[] }[]> {
  const clusters = await db().cluster.findMany({
    where: { id: visibleClusters(access), deployedAt: { not: null } },
    select: { id: true, name: true, spec: true },
    orderBy: { name: 'asc' },
  });
  return clusters.map(({ spec, ...cluster }) => ({
    ...cluster,
    nodes: ClusterSpec.parse(spec).nodes.map(({ alias }) => alias),
  }));
}

/** Returns one cluster with everything the wizard shows and no secret; throws NOT-FOUND. */
export async function getCluster(id: string): Promise<ClusterView> {
  const cluster = await db().cluster.findUnique({ where: { id }, include });
  if (!cluster) throw noSuchCluster();
  const spec = ClusterSpec.parse(cluster.spec);
  return {
    ...summary(cluster, cluster.hosts.length, spec),
    revision: cluster.revision,
    spec,
    image: cluster.package?.image ?? false,
    installDir: cluster.installDir,
    consoleUser: cluster.consoleUser,
    hasConsolePassword: cluster.consolePasswordSealed !== null,
    unconfirmed: unconfirmed(cluster, spec.nodes),
    hostList: cluster.hosts.map(ofMember).map(forNodes),
    progress: ClusterProgress.parse(cluster.progress ?? {}),
    ...(cluster.packageId ? { packageId: cluster.packageId } : {}),
    ...(cluster.licenceId ? { licenceId: cluster.licenceId } : {}),
  };
}

/** Returns the destroyed clusters, which get no alerts and no scheduled work. */
export async function destroyedIds(): Promise<string[]> {
  const rows = await db().cluster.findMany({
    where: { deployedAt: null },
    select: { id: true, progress: true },
  });
  return rows.filter(destroyedOf).map(({ id }) => id);
}
