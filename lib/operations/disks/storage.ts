// Finds a node's directories, and what else uses its host's disks.
import 'server-only';
import { realPaths } from '@/lib/cluster/backup-files/list-links';
import type { Settings } from '@/lib/cluster/backup-files/server-items';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { hostOf } from '@/lib/cluster/installations/remote';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { type DataDirectory, type DataRecord, dataRecords } from '@/lib/cluster/records/node-data';
import { readClaimsOnOwnHosts } from '@/lib/cluster/records/read-claims';
import { type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { unknownNodesRefusal } from '@/lib/cluster/rollout/refusals';
import { directoriesOf } from '@/lib/cluster/storage/directories';
import { asNamed, namedDirectories } from '@/lib/cluster/storage/named-directories';
import { findingOf, isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { serverOf } from '@/lib/core/topology/claims';
import { dataOf } from '@/lib/inventory/hosts/claims';
import { backupDirectoriesOf } from '@/lib/operations/shared/backup-directories';
import { dependentBackups } from '@/lib/operations/shared/dependent-backups';
import { db } from '@/lib/platform/db/client';
import type { ActionContext, HostContext } from '@/lib/runs/action';
import { nextStart } from '@/lib/safety/next-start/next-start';
import { withSources } from '@/lib/safety/next-start/outside-run';
import { Sources } from '@/lib/safety/next-start/sources';

/** A directory that is in use. */
export interface Used extends Pick<DataDirectory, 'parameter' | 'path' | 'only'> {
  /** The path with links resolved. */
  real: string;
  isOwn: boolean;
  /** It belongs to an installation or to backups, and data directories may lie inside it. */
  isFrame?: boolean;
}

export interface NodeStorage {
  node: NodeArgs;
  remote: HostContext;
  settings: Settings;
  /** The directories that its settings name. */
  own: DataDirectory[];
  /** Those of all nodes and clusters on its host. */
  used: Used[];
}

export interface Blocked {
  blockers: Finding[];
}

export const nodeNamed = ({ installations }: ResolvedCluster, alias: string): NodeArgs | undefined =>
  installations.flatMap(nodesIn).find((node) => node.alias === alias);

export const sourcesIn = async (ctx: ActionContext): Promise<Sources> =>
  new Sources(ctx, await resolveCluster(ctx.clusterId), await dataRecords(ctx.clusterId));

/** Returns the directories on a node's host that Deck has seen in use, or that a configuration names. */
export async function usedOnHost(cluster: ResolvedCluster, node: NodeArgs): Promise<Omit<Used, 'real'>[]> {
  const { hostId, address, alias } = node;
  const claims = await readClaimsOnOwnHosts(cluster.id);
  const rows = await db().nodeData.findMany({ where: { cluster: { installations: { some: { hostId } } } } });
  const seen = rows.flatMap((row) => {
    const record = row.record as unknown as DataRecord;
    const isOwn = row.clusterId === cluster.id && row.alias === alias;
    return record.hostId === hostId ? record.directories.map((dir) => ({ ...asNamed(dir), isOwn })) : [];
  });
  const neighbours = cluster.installations.filter((at) => at.hostId === hostId).flatMap(nodesIn);
  const others = [
    ...[...claims.data, ...claims.directories].filter(({ server }) => server === serverOf(claims, address)),
    ...dataOf(cluster.spec).filter((each) => each.host === address && each.alias !== alias),
    ...neighbours
      .filter((each) => each.alias !== alias)
      .map((each) => ({ dir: `${pathsOf(each).data}/${each.alias}` })),
  ];
  const frames = neighbours.flatMap((each) => {
    const { programs, config, data, log } = pathsOf(each);
    return [each.dir, programs, config, log, data, `${data}/${each.alias}`];
  });
  // Backups are recorded by their paths, so they must not move with a volume.
  const aliases = neighbours.map((each) => each.alias);
  const backups = [
    ...(await backupDirectoriesOf(cluster, aliases)).flatMap(({ dirs }) => dirs),
    ...(await dependentBackups(cluster.id, aliases)).locations.map(({ directory }) => directory),
  ];
  return [
    ...seen,
    ...others.map(({ dir }) => ({ parameter: '', path: dir, isOwn: false })),
    ...[...frames, ...backups].map((path) => ({ parameter: '', path, isOwn: false, isFrame: true })),
  ];
}

async function storageOf(sources: Sources, node: NodeArgs): Promise<NodeStorage> {
  const remote = await hostOf(sources.ctx, node.hostId);
  const { settings, record } = await nextStart(sources, { node, purpose: 'restart', changes: [] });
  const own = namedDirectories(directoriesOf(node, settings), record);
  const configured = own.filter(({ parameter }) => settings[parameter] || parameter === 'volumes');
  const all = [
    ...configured.map((dir) => ({ ...dir, isOwn: true })),
    ...(await usedOnHost(sources.cluster, node)),
  ];
  const real = await realPaths(
    remote,
    all.map(({ path }) => path),
  );
  return {
    node,
    remote,
    settings,
    own,
    used: all.map((dir, at) => ({ ...dir, real: real[at] ?? dir.path })),
  };
}

/** Gathers facts about a node's storage. An unknown node or a host that does not respond is a blocker. */
export async function withStorage<T>(
  cluster: ResolvedCluster,
  alias: string,
  gather: (storage: NodeStorage) => Promise<T | Blocked>,
): Promise<T | Blocked> {
  const node = nodeNamed(cluster, alias);
  if (!node) return { blockers: [unknownNodesRefusal([alias])] };
  return withSources(cluster, async (sources) => gather(await storageOf(sources, node))).catch(blockedBy);
}

export function blockedBy(error: unknown): Blocked {
  if (!isAppError(error)) throw error;
  return { blockers: [findingOf(error)] };
}
