import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { findingOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { placementsOf } from '@/lib/core/topology/replicas';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { type Balance, type BalanceNode, planBalance } from '@/lib/operations/replicas/health/balance';
import { listedDataNodes } from '@/lib/operations/replicas/health/data-nodes';
import { type Partition, partitionsOf } from '@/lib/operations/replicas/health/partitions';
import {
  MAX_CHUNKS,
  onDataNodes,
  onStorageLeader,
  storageOf,
} from '@/lib/operations/replicas/health/snapshot';
import { unseenNodeFindings } from '@/lib/operations/replicas/health/unseen-nodes';
import { mustRun } from '@/lib/operations/scaling/replicas';
import { recoveryTasks } from '@/lib/protocols/dolphindb/chunks';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { type ClusterNode, clusterPerf } from '@/lib/protocols/dolphindb/perf';
import {
  countChunks,
  type ListedChunk,
  listChunks,
  localTablets,
  type Tablets,
} from '@/lib/protocols/dolphindb/replicas';
import { capacityOf, thresholdOf } from './disk-capacity';

/** The responses of the leader and the data nodes. */
export interface Inventory {
  version: string;
  tasks: number;
  perf: ClusterNode[];
  chunks: ListedChunk[];
  /** By alias, then by chunk id. */
  tablets: Map<string, Map<string, Tablets>>;
}

export interface Planned extends Balance {
  version: string;
  /** Pending or running recovery tasks. */
  tasks: number;
  nodes: BalanceNode[];
  /** Partitions that stay where they are, by reason. */
  pinned: Partial<Record<NonNullable<Partition['pinned']>, number>>;
}

export type RebalanceFacts = Planned | { blockers: Finding[] };

/** Plans the moves once for the review's three parts. Pure. */
export function planInventory(spec: ClusterSpec, { perf, chunks, tablets, ...rest }: Inventory): Planned {
  const placements = placementsOf(spec);
  const nodes = placements.flatMap(({ groups, zone: pool = '' }) =>
    groups.flat().map((node): BalanceNode => {
      const figures = perf.find(({ alias }) => alias === node.alias);
      const room = capacityOf(figures, thresholdOf(spec, node.alias));
      return { ...node, pool, room, disk: `${node.host} ${figures?.diskCapacity}` };
    }),
  );
  const copies = placements.reduce((sum, placement) => sum + placement.copies, 0);
  const known = new Set(perf.map(({ alias }) => alias));
  const partitions = partitionsOf(chunks, tablets);
  const pinned: Planned['pinned'] = {};
  for (const partition of partitions) {
    const isShort = partition.chunks.some(
      ({ holders }) => holders.length < copies || !holders.every((alias) => known.has(alias)),
    );
    if (isShort) partition.pinned ??= 'unhealthy';
    if (partition.pinned) pinned[partition.pinned] = (pinned[partition.pinned] ?? 0) + 1;
  }
  return { ...rest, ...planBalance(partitions, nodes), nodes, pinned };
}

const tooLarge = (count: number) =>
  finding.error('REBALANCE-TOO-LARGE', {
    en: `The cluster has ${count} chunks (table partitions). Deck can plan a rebalance for at most ${MAX_CHUNKS} chunks`,
    zh: `集群共有 ${count} 个 chunk，Deck 最多支持为 ${MAX_CHUNKS} 个 chunk 规划再平衡`,
    remedy: {
      en: 'Run rebalanceChunksAmongDataNodes on the leader controller instead.',
      zh: '请改为在 leader 上执行 rebalanceChunksAmongDataNodes。',
    },
  });

async function gather(cluster: ResolvedCluster): Promise<RebalanceFacts> {
  const storage = storageOf(cluster);
  const [perf, count, { unknown }] = await onStorageLeader(
    storage,
    async (session) =>
      [
        await clusterPerf(session),
        await countChunks(session),
        await listedDataNodes(session, storage),
      ] as const,
  );
  if (unknown.length > 0) return { blockers: unseenNodeFindings({ unknown, silent: [] }) };
  const without = (runs: (alias: string) => boolean) =>
    storage.dataNodes.flatMap(({ alias }) => (runs(alias) ? [] : [mustRun(alias)]));
  const stopped = without((alias) => perf.some((node) => node.online && node.alias === alias));
  if (stopped.length > 0) return { blockers: stopped };
  if (count > MAX_CHUNKS) return { blockers: [tooLarge(count)] };
  const [leader, tablets] = await Promise.all([
    onStorageLeader(storage, async (session) => ({
      version: (await version(session)).number,
      tasks: await recoveryTasks(session),
      chunks: await listChunks(session),
    })),
    onDataNodes(storage, [], (session) => localTablets(session, { measured: true })),
  ]);
  const silent = without((alias) => tablets.has(alias));
  return silent.length > 0 ? { blockers: silent } : planInventory(cluster.spec, { ...leader, perf, tablets });
}

/** Measures every replica and plans the moves. A node that does not respond is a blocker. */
export const rebalanceFacts = (cluster: ResolvedCluster): Promise<RebalanceFacts> =>
  gather(cluster).catch((error: unknown) => ({ blockers: [findingOf(error)] }));
