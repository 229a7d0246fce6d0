import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { forNodes, ofMember } from '@/lib/inventory/hosts/node-address';
import { db, type Tx } from '@/lib/platform/db/client';
import { Prisma } from '@/lib/platform/db/generated/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { destroyedOf } from './destroyed';
import { LaunchDecision, type StoredDecision } from './launch-decision';
import {
  type ClusterContext,
  carried,
  installDirectory,
  isContainerized,
  layOut,
  type ResolvedInstallation,
  resolveInstallations,
  type StoredInstallation,
  storedOf,
} from './layout';

/** A cluster with the locations of its installations. */
export interface ResolvedCluster {
  id: string;
  name: string;
  /** For new installations. */
  installDir: string;
  spec: ClusterSpec;
  hosts: { id: string; address: string }[];
  installations: ResolvedInstallation[];
  /** It runs in containers, and so will new installations. */
  containerized?: boolean;
  /** Absent if there are none. */
  decisions?: StoredDecision[];
}

/** The relations that `rowsOf` and `hostsOf` need. */
export const layoutInclude = {
  installations: { orderBy: { number: 'asc' } },
  hosts: {
    select: { nodeAddress: true, host: { select: { id: true, address: true, nodeAddress: true } } },
    orderBy: { position: 'asc' },
  },
} satisfies Prisma.ClusterInclude;
type Stored = Prisma.ClusterGetPayload<{ include: typeof layoutInclude }>;

/** Returns the hosts of a stored cluster by the addresses that nodes have there. */
export const hostsOf = ({ hosts }: Pick<Stored, 'hosts'>): ResolvedCluster['hosts'] =>
  hosts.map((member) => {
    const { id, address } = forNodes(ofMember(member));
    return { id, address };
  });

/** Returns the installations of a stored cluster. */
export const rowsOf = ({ installations }: Pick<Stored, 'installations'>): StoredInstallation[] =>
  installations.map(({ clusterId: _, ...row }) => {
    const known = Object.entries(row).filter(([, value]) => value !== null && value !== false);
    return Object.fromEntries(known) as unknown as StoredInstallation;
  });

const decisionIn = ({ hostId, alias, decision }: Prisma.LaunchDecisionModel): StoredDecision => ({
  ...LaunchDecision.parse(decision),
  hostId,
  alias,
});

async function readLayout(clusterId: string) {
  const row = await db().cluster.findUnique({
    where: { id: clusterId },
    include: { ...layoutInclude, launchDecisions: { orderBy: { alias: 'asc' } } },
  });
  return row && { ...row, spec: ClusterSpec.safeParse(row.spec) };
}

/** A cluster's row with its hosts, its installations and the result of parsing its spec. */
export const sharedLayout = sharedValue('cluster-layout', readLayout);

/** Returns a cluster's shared spec, or undefined if it is invalid or gone. */
export const specOf = async ({ id }: { id: string }): Promise<ClusterSpec | undefined> =>
  (await sharedLayout(id))?.spec.data;

/** Returns a cluster with its installations; throws NOT-FOUND, PLAN-DIRECTORY for a draft, PLAN-HOST-MISSING and SpecError. */
export const resolveCluster = async (clusterId: string): Promise<ResolvedCluster> =>
  resolved(await readLayout(clusterId));

/** Like `resolveCluster`, for checks that only observe. Its spec is shared, so do not change it. */
export const monitoredCluster = async (clusterId: string): Promise<ResolvedCluster> =>
  resolved(await sharedLayout(clusterId));

function resolved(cluster: Awaited<ReturnType<typeof readLayout>>): ResolvedCluster {
  if (!cluster) throw noSuchCluster();
  const { id, name, installDir, deployedAt } = cluster;
  if (!deployedAt) installDirectory(installDir);
  if (!cluster.spec.success) throw cluster.spec.error;
  const spec = cluster.spec.data;
  const hosts = hostsOf(cluster);
  const rows = rowsOf(cluster);
  const installations =
    destroyedOf(cluster) && rows.length === 0 ? [] : resolveInstallations(rows, spec, hosts);
  const decisions = cluster.launchDecisions.map(decisionIn);
  const known = {
    id,
    name,
    installDir,
    spec,
    hosts,
    installations,
    ...(decisions.length > 0 && { decisions }),
  };
  return rows.some(isContainerized) ? { ...known, containerized: true } : known;
}

/**
 * Returns a cluster's planned layout on these hosts. Existing installations stay where they are, and new ones are
 * laid out. For `earlier`, see `carried`.
 * Throws PLAN-DIRECTORY, PLAN-HOST-MISSING and SpecError.
 */
export function resolveLayout(
  cluster: Pick<ResolvedCluster, 'id' | 'name' | 'installDir' | 'spec'> & Partial<ResolvedCluster>,
  hosts: ResolvedCluster['hosts'],
  earlier?: StoredInstallation[],
): ResolvedCluster {
  installDirectory(cluster.installDir);
  const known = carried(cluster.installations ?? [], cluster.spec, hosts, earlier);
  const stored = layOut(cluster, hosts, known);
  return { ...cluster, hosts, installations: resolveInstallations(stored, cluster.spec, hosts) };
}

/** Stores a cluster's installations after its hosts or nodes changed. A draft is laid out again; a deployed cluster only gets paths for new nodes. `known`: the installations after a move. */
export async function storeLayout(tx: Tx, clusterId: string, known?: ResolvedInstallation[]): Promise<void> {
  const include = { ...layoutInclude, package: { select: { image: true } } };
  const cluster = await tx.cluster.findUniqueOrThrow({ where: { id: clusterId }, include });
  const { installDir, deployedAt } = cluster;
  const spec = ClusterSpec.parse(cluster.spec);
  const there = known?.map(storedOf) ?? (deployedAt ? rowsOf(cluster) : []);
  const containerized = deployedAt ? there.some(isContainerized) : cluster.package?.image;
  const stored = layOut({ installDir, spec, containerized }, hostsOf(cluster), there);
  await tx.installation.deleteMany({ where: { clusterId } });
  await storeInstallations(tx, clusterId, stored);
}

/** Replaces a cluster's hosts. One that stays keeps the address that the cluster's nodes use on it. */
export async function storeMembers(tx: Tx, clusterId: string, hosts: { id: string }[]): Promise<void> {
  const before = await tx.clusterHost.findMany({ where: { clusterId } });
  await tx.clusterHost.deleteMany({ where: { clusterId } });
  await tx.clusterHost.createMany({
    data: hosts.map(({ id: hostId }, position) => ({
      ...before.find((each) => each.hostId === hostId),
      clusterId,
      hostId,
      position,
    })),
  });
}

/** Stores the installations of a cluster that has none, in the caller's transaction. */
export async function storeInstallations(
  tx: Pick<Tx, 'installation'>,
  clusterId: string,
  stored: StoredInstallation[],
): Promise<void> {
  await tx.installation.createMany({
    data: stored.map(({ places, start, ...row }) => ({
      ...row,
      clusterId,
      places: places ?? Prisma.DbNull,
      start: start ?? Prisma.DbNull,
    })),
  });
}

/** Returns what administrators have decided about a cluster's launchers. */
export async function decisionsOf(clusterId: string): Promise<StoredDecision[]> {
  const rows = await db().launchDecision.findMany({ where: { clusterId }, orderBy: { alias: 'asc' } });
  return rows.map(decisionIn);
}

/** Returns the planner context of a resolved cluster. */
export function contextOf({ id, name, installations }: ResolvedCluster): ClusterContext {
  return { owner: { clusterId: id, clusterName: name }, installations };
}

/** Returns the error for an unknown cluster id. */
export function noSuchCluster(): AppError {
  return new AppError('NOT-FOUND', { en: 'There is no such cluster.', zh: '集群不存在。' });
}
