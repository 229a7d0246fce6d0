import pMap from 'p-map';
import { z } from 'zod';
import { ControllersArgs } from '@/lib/cluster/installations/args';
import { onProvenLeader } from '@/lib/cluster/installations/sessions/leader';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { controllersOf, dataHoldersOf } from '@/lib/cluster/records/layout';
import { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { sources } from '@/lib/cluster/records/sources';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { Placement, placementsOf } from '@/lib/core/topology/replicas';
import { requirePlausible } from '@/lib/protocols/dolphindb/chunk-replies';
import { databaseTree } from '@/lib/protocols/dolphindb/database-tree';
import { pathOf } from '@/lib/protocols/dolphindb/dfs-path';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { chunksInTransfer } from '@/lib/protocols/dolphindb/read-only-chunks';
import {
  type ListedChunk,
  type LocalChunk,
  listChunks,
  localChunks,
  localTablets,
} from '@/lib/protocols/dolphindb/replicas';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { tableSchema } from '@/lib/protocols/dolphindb/tables';
import { listedDataNodes } from './data-nodes';
import { diagnose, type Snapshot } from './diagnose';
import type { Problem } from './types';

/** The nodes that hold a cluster's replicas, and where replicas belong. Steps store it in their arguments. */
export const Storage = ControllersArgs.extend({
  dataNodes: z.array(NodeArgs),
  placements: z.array(Placement),
});
export type Storage = z.infer<typeof Storage>;

/** Deck reads all chunks of a cluster only up to this number, which keeps each response below a session's size limit. */
export const MAX_CHUNKS = 200_000;

const ASK_MS = 10_000;
const PARALLEL = 8;

export function storageOf(cluster: ResolvedCluster): Storage {
  return {
    clusterId: cluster.id,
    controllers: controllersOf(cluster),
    dataNodes: dataHoldersOf(cluster),
    placements: placementsOf(cluster.spec),
  };
}

/** Runs `work` on the leader, signed in. Throws as `onProvenLeader`. */
export async function onStorageLeader<T>(
  { clusterId, controllers }: Pick<Storage, 'clusterId' | 'controllers'>,
  work: (session: DdbSession) => Promise<T>,
): Promise<T> {
  const account = await sources().consoleAccount(clusterId, controllers);
  return onProvenLeader(controllers, account, work, { timeoutMs: ASK_MS, electionMs: ASK_MS });
}

/** Takes the errors of a check that goes on without what it cannot tell. A repair passes none, and so stops. */
export type OnUntold = (error: unknown) => void;

export function noteUntold(error: unknown, onUntold: OnUntold | undefined): undefined {
  if (!onUntold || !cannotTellOf(error)) throw error;
  onUntold(error);
}

/**
 * Runs `work` on each data node that is not in `skipped`. Returns the results by alias, without the nodes that failed.
 * Throws if a list of chunks cannot tell, because that node is not down.
 */
export async function onDataNodes<T>(
  { clusterId, dataNodes }: Pick<Storage, 'clusterId' | 'dataNodes'>,
  skipped: readonly string[],
  work: (session: DdbSession, alias: string) => Promise<T>,
  onUntold?: OnUntold,
): Promise<Map<string, T>> {
  const nodes = dataNodes.filter(({ alias }) => !skipped.includes(alias));
  const account = await sources().consoleAccount(clusterId, nodes);
  const ask = async (node: NodeArgs): Promise<[string, T][]> => {
    try {
      return [[node.alias, await onNode(node, account, ASK_MS, (session) => work(session, node.alias))]];
    } catch (error) {
      if (!isDdbError(error)) throw error;
      if (/^get(Chunks|Tablets)Meta$/.test(cannotTellOf(error)?.call ?? '')) noteUntold(error, onUntold);
      return [];
    }
  };
  return new Map((await pMap(nodes, ask, { concurrency: PARALLEL })).flat());
}

/** Stands in for a node's own list that cannot tell, so that what the leader reports of its replicas still counts. */
const asListed = (chunks: ListedChunk[], node: string): Map<string, LocalChunk> =>
  new Map(
    chunks.flatMap(({ id, replicas }) =>
      replicas.flatMap(({ alias, version }) =>
        alias === node ? [[id, { version, state: 0, path: '' }]] : [],
      ),
    ),
  );

/** Queries the leader, then the data nodes, for the chunks with these ids, or for all chunks. */
export async function takeSnapshot(
  storage: Storage,
  ids?: readonly string[],
  onUntold?: OnUntold,
): Promise<Snapshot> {
  const { stopped, unknown, chunks, inTransfer } = await onStorageLeader(storage, async (session) => {
    const listed = await listedDataNodes(session, storage);
    const found = await listChunks(session, ids);
    const readOnly = new Set(found.flatMap((chunk) => (chunk.readOnly ? chunk.id : [])));
    const moving = readOnly.size > 0 ? await chunksInTransfer(session) : [];
    return { ...listed, chunks: found, inTransfer: new Set(moving.filter((id) => readOnly.has(id))) };
  });
  const nodes = await onDataNodes(
    storage,
    stopped,
    async (session, alias) => ({
      chunks: await localChunks(session, ids).catch(
        (error: unknown) => noteUntold(error, onUntold) ?? asListed(chunks, alias),
      ),
      tablets: await localTablets(session, { ids }).catch((error: unknown) => noteUntold(error, onUntold)),
    }),
    onUntold,
  );
  requirePlausible(
    chunks,
    [...nodes.values()].map((node) => node.chunks),
  );
  const offline = storage.dataNodes.map(({ alias }) => alias).filter((alias) => !nodes.has(alias));
  return { chunks, nodes, offline, unknown, placements: storage.placements, inTransfer };
}

/** Returns the ids of those chunks whose tables use the OLAP engine. */
async function olapChunks(session: DdbSession, problems: Problem[], { nodes }: Snapshot): Promise<string[]> {
  const databases = (await databaseTree(session)).map(({ path }) => path).reverse();
  const engines = new Map<string, string>();
  const ids: string[] = [];
  for (const { id, path } of problems) {
    const database = databases.find((each) => path.startsWith(`${pathOf(each)}/`));
    const name = [...nodes.values()].flatMap(({ tablets }) => tablets?.get(id)?.tables ?? [])[0];
    if (!database || !name) continue;
    if (!engines.has(database))
      engines.set(database, (await tableSchema(session, { database, name })).engine);
    if (engines.get(database) === 'OLAP') ids.push(id);
  }
  return ids;
}

/** As `diagnose`. Row counts are compared only for OLAP tables: other engines drop duplicates on each replica at its own time. */
export async function problemsIn(storage: Storage, snapshot: Snapshot): Promise<Problem[]> {
  const problems = diagnose(snapshot);
  const different = problems.filter(({ kind }) => kind === 'different');
  if (different.length === 0) return problems;
  const dataNodes = storage.dataNodes.filter(({ alias }) => snapshot.nodes.has(alias)).slice(0, 1);
  const answers = await onDataNodes({ ...storage, dataNodes }, [], (session) =>
    olapChunks(session, different, snapshot),
  );
  const comparable = new Set([...answers.values()].flat());
  return problems.filter(({ id, kind }) => kind !== 'different' || comparable.has(id));
}
