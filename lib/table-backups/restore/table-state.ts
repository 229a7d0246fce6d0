import 'server-only';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { groupBy } from '@/lib/core/group-by';
import { sha256 } from '@/lib/core/hashes/sha256';
import { listedDataNodes } from '@/lib/operations/replicas/health/data-nodes';
import { onDataNodes, onStorageLeader, storageOf } from '@/lib/operations/replicas/health/snapshot';
import type { UnseenNodes } from '@/lib/operations/replicas/health/unseen-nodes';
import {
  chunkFilter,
  listedChunksOf,
  replicasOf,
  type TableChunk,
} from '@/lib/protocols/dolphindb/table-chunks';
import type { TableName } from '@/lib/protocols/dolphindb/tables';
import { partitionPath, sampleOf } from '@/lib/table-backups/restore-points/manifest';

export interface PartitionState {
  /** A hash of its chunks' ids and versions. It changes with every write. */
  version: string;
  /** Of the newest replica. */
  rows: number;
  /** A transaction is open on it. */
  isWritten: boolean;
  hasReplica: boolean;
}

export interface TableState {
  /** By path, such as `/20170807/0_50`. */
  partitions: Map<string, PartitionState>;
  unseen: UnseenNodes;
  /** The ids of the listed chunks of which no data node has rows. */
  unstored: string[];
  /** Its physical index and a few of its chunks, which a rename keeps. */
  identity: { index: string; chunks: string[] };
}

const ABSENT: PartitionState = { version: '', rows: 0, isWritten: false, hasReplica: false };

export const partitionIn = ({ partitions }: TableState, path: string): PartitionState =>
  partitions.get(path) ?? ABSENT;

/** Returns the state of a table that was read with 0 levels. */
export const wholeOf = (state: TableState): PartitionState => partitionIn(state, '');

/**
 * Reads a table's chunks from every data node and then from the leader. `levels` is the number of partition columns;
 * with 0, the whole table counts as one partition. Throws as `onProvenLeader`, and "cannot tell".
 */
export async function tableState(
  clusterId: string,
  table: TableName,
  levels: number,
  only?: string,
): Promise<TableState> {
  const storage = storageOf(await resolveCluster(clusterId));
  let untold: unknown;
  const answers = await onDataNodes(storage, [], async (session) => {
    try {
      const filter = await chunkFilter(session, table, only);
      return { filter, replicas: filter ? await replicasOf(session, filter) : [] };
    } catch (error) {
      if (cannotTellOf(error)) untold = error;
      throw error;
    }
  });
  // The node did respond.
  if (untold) throw untold;
  const filter = [...answers.values()].find((each) => each.filter)?.filter;
  const { nodes, listed } = await onStorageLeader(storage, async (session) => ({
    nodes: await listedDataNodes(session, storage),
    listed: filter ? await listedChunksOf(session, filter) : [],
  }));
  const replicas = [...answers.values()].flatMap((each) => each.replicas);
  replicas.sort((a, b) => a.version - b.version || a.rows - b.rows);
  const newest = [...new Map(replicas.map((each) => [each.path, each])).values()];
  const pathOf = ({ path }: TableChunk) => (levels > 0 ? partitionPath(table.database, path, levels) : '');
  const onNodes = groupBy(newest, pathOf);
  const onLeader = groupBy(listed, pathOf);
  const stateOf = (path: string): PartitionState => {
    const stored = onNodes.get(path) ?? [];
    const known = onLeader.get(path) ?? [];
    const versions = new Set([...stored, ...known].map(({ id, version }) => `${id}:${version}`));
    return {
      version: sha256([...versions].sort().join()).slice(0, 16),
      rows: stored.reduce((sum, { rows }) => sum + rows, 0),
      isWritten: known.some(({ isWritten }) => isWritten),
      hasReplica: stored.length > 0 || known.some(({ hasReplica }) => hasReplica),
    };
  };
  const paths = new Set([...onNodes.keys(), ...onLeader.keys()]);
  const silent = storage.dataNodes
    .map(({ alias }) => alias)
    .filter((alias) => !answers.has(alias) || nodes.stopped.includes(alias));
  const storedIds = new Set(replicas.map(({ id }) => id));
  return {
    identity: {
      index: filter?.index ?? '',
      chunks: sampleOf(listed.map(({ id, path }) => ({ path, chunkId: id }))),
    },
    unstored: listed.flatMap(({ id }) => (storedIds.has(id) ? [] : id)),
    partitions: new Map([...paths].map((path) => [path, stateOf(path)])),
    unseen: { unknown: nodes.unknown, silent },
  };
}
