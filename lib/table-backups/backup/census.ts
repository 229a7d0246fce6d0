import 'server-only';
import { listedOrAsked } from '@/lib/cluster/installations/sessions/leader';
import { poll } from '@/lib/cluster/installations/wait';
import { dataHoldersOf } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { type CannotTell, cannotTellOf, unclearReply } from '@/lib/core/findings/cannot-tell';
import { onStorageLeader, storageOf } from '@/lib/operations/replicas/health/snapshot';
import { unreadableReply } from '@/lib/protocols/dolphindb/cannot-tell';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { ifUntold } from '@/lib/protocols/dolphindb/if-untold';
import { databaseChunks, type ListedChunk, localChunks } from '@/lib/protocols/dolphindb/replicas';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { physicalIndexes, type Tablet, tablets } from '@/lib/protocols/dolphindb/table-backups';
import { countRows } from '@/lib/protocols/dolphindb/tables';
import type { ActionContext } from '@/lib/runs/action';
import { MINUTE } from '@/lib/runs/steps';
import type { NodeLink } from '@/lib/table-backups/restore-points/node-job';
import type { DatabaseArgs } from './args';
import { newestReplicas } from './batches';
import { type Census, isReadable, type OwnedChunk, type Ownership, tableOf } from './chunk-census';
import { noReplica } from './errors';
import { onEveryDataNode } from './inventory';
import type { TableShape, WorkState } from './work-state';

/** Long enough for a node that has just started to report its chunks, and for an election. */
const REPORT_MS = 2 * MINUTE;
/** Longer than a commit takes to reach the leader and every replica. */
const RECHECK_MS = 3000;
/** With more chunks than this, one script cannot name them all. */
const MAX_NAMED = 2000;

async function indexesOf(session: DdbSession, database: string): Promise<Ownership['indexes']> {
  const indexes = await physicalIndexes(session, database, { timeoutMs: MINUTE });
  if (indexes.size === 0) throw unreadableReply('listTables', 'no table has a physicalIndex');
  return indexes;
}

/** The query fails if a chunk is unavailable. */
async function rowsOf(
  session: DdbSession,
  database: string,
  tables: TableShape[],
  signal: AbortSignal,
): Promise<Record<string, number | undefined>> {
  const rows: Record<string, number | undefined> = {};
  for (const { name } of tables)
    rows[name] = await countRows(session, { database, name }, { timeoutMs: 30 * MINUTE, signal }).catch(
      ifUntold(() => undefined),
    );
  return rows;
}

/** Returns the leader's chunks of the tables, once each has a replica to read. Throws TABLE-BACKUP-NO-REPLICA. */
async function readableChunks(
  ctx: ActionContext,
  database: string,
  owned: (chunk: ListedChunk) => OwnedChunk[],
): Promise<OwnedChunk[]> {
  const storage = storageOf(await resolveCluster(ctx.clusterId));
  const began = performance.now();
  let failure: unknown;
  const found = await poll(ctx, began + REPORT_MS, async () => {
    const isRecheck = performance.now() - began > RECHECK_MS;
    const answer = await onStorageLeader(storage, async (session) => ({
      offline: (await listedOrAsked(session, storage.controllers)).flatMap(({ alias, online }) =>
        online ? [] : [alias],
      ),
      chunks: (await databaseChunks(session, database)).flatMap(owned),
    })).catch((error: unknown) => {
      if (cannotTellOf(error) || isDdbError(error, 'DDB-ERROR', 'DDB-AUTH', 'DDB-NO-PRIVILEGE')) throw error;
      failure = error;
    });
    if (!answer) return undefined;
    const { offline, chunks } = answer;
    const bad = chunks.filter((chunk) => !isReadable(chunk, offline));
    if (bad.length === 0) return chunks;
    failure = noReplica(database, bad, offline);
    // Only a replica that is not listed yet can turn up.
    const areListed = bad.every(
      ({ replicas }) => replicas.length > 0 && !replicas.some(({ alias }) => offline.includes(alias)),
    );
    if (areListed && isRecheck) throw failure;
    return undefined;
  });
  if (!found) throw failure;
  return found;
}

/**
 * Returns the chunks of these tables. The leader says which exist, because a data node may be down or unknown to
 * Deck. The data nodes say how many rows they have, and the size of those that differ from `copied`.
 * If one of them cannot tell, the tables are counted. Throws TABLE-BACKUP-NO-REPLICA.
 */
export async function takeCensus(
  ctx: ActionContext,
  link: NodeLink,
  args: DatabaseArgs,
  { tables, databases, copied }: { tables: TableShape[]; databases: string[]; copied?: WorkState['copied'] },
): Promise<Census> {
  const { database } = args;
  let untold: CannotTell | undefined;
  const noted = ifUntold((reply) => {
    untold ??= reply;
    return undefined;
  });
  const indexes =
    tables.length > 0 ? await link.ask((session) => indexesOf(session, database)).catch(noted) : undefined;
  const nested = databases.filter((path) => path.startsWith(`${database}/`));
  const ownership: Ownership = { indexes: indexes ?? new Map(), nested };
  const names = new Set(tables.map(({ name }) => name));
  const named = <T>(chunk: T, table = '') => (names.has(table) ? [{ ...chunk, table }] : []);
  const listed =
    (await readableChunks(ctx, database, (chunk) => named(chunk, tableOf(ownership, chunk.path))).catch(
      noted,
    )) ?? [];
  const corrupted = new Set(
    listed.flatMap(({ id, replicas }) =>
      replicas.flatMap((each) => (each.corrupted ? [`${id} ${each.alias}`] : [])),
    ),
  );
  const needsSize =
    copied &&
    (({ chunkId, dfsPath, table, version }: Tablet): boolean => {
      const name = tableOf(ownership, dfsPath, table) ?? '';
      return names.has(name) && copied[name]?.[chunkId] !== version;
    });
  const answers = await onEveryDataNode(
    ctx,
    link,
    args,
    async (session, alias): Promise<Tablet[]> =>
      (await tablets(session, database, { needsSize, timeoutMs: 30 * MINUTE, signal: ctx.signal }))
        .filter(({ chunkId }) => !corrupted.has(`${chunkId} ${alias}`))
        .flatMap((tablet) => named(tablet, tableOf(ownership, tablet.dfsPath, tablet.table))),
  ).catch(noted);
  const replicas = answers?.flat() ?? [];
  const chunks = new Map(newestReplicas(replicas).map((chunk) => [chunk.chunkId, chunk]));
  const exact = new Set(tables.flatMap(({ name, engine }) => (engine === 'OLAP' ? [name] : [])));
  const short = replicas.filter(({ chunkId, table, version, rows }) => {
    const best = chunks.get(chunkId);
    return exact.has(table) && best?.version === version && best.rows !== rows;
  });
  // Data nodes report no tablet for a chunk without rows, but they do have the chunk.
  const silent = listed.filter(({ id }) => !chunks.has(id));
  const ids = silent.length > MAX_NAMED ? undefined : silent.map(({ id }) => id);
  const held =
    answers && silent.length > 0
      ? await onEveryDataNode(ctx, link, args, (session) => localChunks(session, ids)).catch(noted)
      : answers && [];
  // Tables without rows have no tablets, which their counts then confirm.
  if (listed.length > 0 !== chunks.size > 0)
    untold ??= unclearReply(chunks.size > 0 ? 'getClusterChunksStatus' : 'getTabletsMeta', 'no rows');
  const isUnseen = ({ id, version }: OwnedChunk): boolean =>
    held?.every((own) => (own.get(id)?.version ?? -1) < version) ?? false;
  const areEmpty = held && (chunks.size > 0 || copied);
  const census: Census = {
    chunks: [...chunks.values()],
    unseen: silent.filter(isUnseen),
    uneven: [...new Set(short.map(({ dfsPath }) => dfsPath))],
    unsure: areEmpty ? [] : silent.filter((chunk) => !isUnseen(chunk)),
  };
  // Before the batches, nothing is compared.
  if (!untold || copied) return census;
  const rows = await link.ask((session) => rowsOf(session, database, tables, ctx.signal));
  const nodes = dataHoldersOf(await resolveCluster(ctx.clusterId));
  const hasAllChunks = listed.length > 0 || (chunks.size > 0 && answers?.length === nodes.length);
  return { ...census, counted: { untold, rows, hasAllChunks } };
}
