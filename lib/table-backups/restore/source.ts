import 'server-only';
import { posix } from 'node:path';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { listedOrAsked } from '@/lib/cluster/installations/sessions/leader';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { onLeaderOf } from '@/lib/cluster/installations/sessions/with-session';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { closeAfter } from '@/lib/core/async/closing';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import { storageOf } from '@/lib/operations/replicas/health/snapshot';
import { type UnseenNodes, unseenNodes } from '@/lib/operations/replicas/health/unseen-nodes';
import { db } from '@/lib/platform/db/client';
import { version } from '@/lib/protocols/dolphindb/nodes';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { productDeps } from '@/lib/runs/deps';
import { PreviewHosts } from '@/lib/runs/preview-hosts';
import { diskOf } from '@/lib/table-backups/backup/disk';
import type { Damage } from '@/lib/table-backups/restore-points/evidence';
import { noticingDamage } from '@/lib/table-backups/restore-points/examine';
import { readManifest } from '@/lib/table-backups/restore-points/files';
import type { Manifest } from '@/lib/table-backups/restore-points/manifest';
import { mountFindings } from '@/lib/table-backups/restore-points/mounted';
import type { WorkspaceArgs } from './args';
import type { SourceInput } from './input';
import { type OwnAccount, ownAccount } from './own-rights';
import { disksOf, type NodeDisk } from './space';

export const ASK_MS = 15_000;
const MANIFEST_MS = 60_000;

/** A directory that could hold the workspace. */
interface TempDirectory {
  path: string;
  /** Absent if it could not be measured. */
  disk?: { freeBytes: number; reserveBytes: number } | undefined;
}

/** A restore point, and the cluster that will read it. */
export interface Source {
  point: WorkspaceArgs['point'];
  policyId: string | null;
  isDamaged: boolean;
  damagedDatabases?: string[];
  manifest: Manifest;
  node: NodeArgs;
  /** In order of preference. */
  directories: [TempDirectory, ...TempDirectory[]];
  unseen: UnseenNodes;
  serverVersion: string;
  disks: NodeDisk[];
  account: OwnAccount;
}

/** Returns the first directory with room for a copy of this size and its disk's reserve, or else the one with the most room. */
export function directoryFor({ directories }: Source, bytes: number): TempDirectory {
  const free = ({ disk }: TempDirectory) => disk?.freeBytes ?? 0;
  return (
    directories.find(({ disk }) => !disk || disk.freeBytes >= bytes + disk.reserveBytes) ??
    directories.reduce((best, each) => (free(each) > free(best) ? each : best))
  );
}

/** A restore point as Deck has recorded it. */
export type PointRow = Source['point'] & {
  clusterId: string;
  policyId: string | null;
  status: string;
  damage?: unknown;
};

async function findPoint({ clusterId, sourceClusterId, pointId }: SourceInput) {
  const where = { id: pointId, clusterId: sourceClusterId ?? clusterId, status: { not: 'deleting' } };
  const row = await db().restorePoint.findFirst({ where });
  const host = row && (await db().host.findUnique({ where: { id: row.hostId }, select: { address: true } }));
  if (!row) throw new AppError('NOT-FOUND', { en: 'There is no such restore point.', zh: '恢复点不存在。' });
  if (host) return { ...row, address: host.address };
  throw new AppError('RESTORE-HOST-REMOVED', {
    en: 'The host that holds this restore point has been removed from Deck.',
    zh: '存放该恢复点的主机已从 Deck 中移除。',
    remedy: { en: 'Restore from an off-site copy.', zh: '请改从异地副本恢复。' },
  });
}

function manifestOf(point: Source['point']): Promise<Manifest> {
  const signal = AbortSignal.timeout(MANIFEST_MS);
  return closeAfter(new PreviewHosts(productDeps(), signal), async (hosts) =>
    readManifest(await hosts.get(point.hostId, signal), point, { timeoutMs: MANIFEST_MS, signal }),
  );
}

/** The preflight check reports a host that does not respond. */
function measure(node: NodeArgs, path: string): Promise<TempDirectory> {
  const signal = AbortSignal.timeout(ASK_MS);
  return closeAfter(new PreviewHosts(productDeps(), signal), async (hosts) => {
    try {
      if (!/^\/\P{Cc}*$/u.test(path)) return { path };
      return { path, disk: await diskOf(await hosts.get(node.hostId, signal), path, signal) };
    } catch (error) {
      if (!isAppError(error)) throw error;
      return { path };
    }
  });
}

/** A restore point can be in a directory that the node's container does not have, for example after a fetch. */
function isMounted(node: NodeArgs, path: string): Promise<boolean> {
  const signal = AbortSignal.timeout(MANIFEST_MS);
  return closeAfter(new PreviewHosts(productDeps(), signal), async (hosts) => {
    const found = await mountFindings({ signal, connect: (hostId) => hosts.get(hostId, signal) }, node, path);
    return found.length === 0;
  });
}

function noNode(alias: string | undefined): AppError {
  return new AppError('RESTORE-NO-NODE', {
    en: alias ? `${alias} is not a running data node of this cluster.` : 'No data node is running.',
    zh: alias ? `${alias} 不是该集群中正在运行的数据节点。` : '当前没有运行中的数据节点。',
    remedy: {
      en: 'On the Overview tab, start the data node that you want to use for the restore.',
      zh: '请在“概览”页启动数据节点。',
      targets: ['page overview'],
    },
  });
}

/** Runs `work` on the data node that will read the files. */
export async function onRestoreNode<T>(
  clusterId: string,
  node: NodeArgs,
  work: (session: DdbSession) => Promise<T>,
): Promise<T> {
  return onNode(node, await consoleAccount(clusterId, [node]), ASK_MS, work);
}

/** Reads the manifest and chooses a data node. Throws NOT-FOUND, RESTORE-NO-NODE, and SSH and DolphinDB errors. */
export async function gatherSource(
  cluster: ResolvedCluster,
  input: SourceInput,
  known?: PointRow,
): Promise<Source> {
  const row = known ?? (await findPoint(input));
  const { id, hostId, address, path, manifestSha256 } = row;
  const point = { id, hostId, address, path, manifestSha256 };
  const storage = storageOf(cluster);
  const { user } = await consoleAccount(cluster.id, storage.controllers);
  const [manifest, unseen, { perf, account }] = await Promise.all([
    noticingDamage(id, () => manifestOf(point)),
    unseenNodes(storage),
    onLeaderOf(cluster, ASK_MS, async (session) => ({
      perf: await listedOrAsked(session, storage.controllers),
      account: await ownAccount(session, user),
    })),
  ]);
  const running = storage.dataNodes.filter(({ alias }) => !unseen.silent.includes(alias));
  const node = input.nodeAlias
    ? running.find(({ alias }) => alias === input.nodeAlias)
    : (running.find((each) => each.hostId === hostId) ?? running[0]);
  if (!node) throw noNode(input.nodeAlias);
  // The disk that holds the backups usually has more free space than the installation's.
  const isBeside = row.clusterId === cluster.id && node.hostId === hostId && /\/points\/[^/]+$/.test(path);
  const own = pathsOf(node).data;
  const beside = posix.join(path, '../../restore');
  const first = input.directory ?? (isBeside && (await isMounted(node, beside)) ? beside : own);
  const fallbacks = input.directory || first === own ? [] : [await measure(node, own)];
  return {
    point,
    manifest,
    node,
    unseen,
    account,
    policyId: row.policyId,
    isDamaged: row.status === 'damaged',
    damagedDatabases: (row.damage as Damage | null | undefined)?.databases ?? [],
    directories: [await measure(node, first), ...fallbacks],
    serverVersion: (await onRestoreNode(cluster.id, node, (session) => version(session))).number,
    disks: disksOf(perf),
  };
}
