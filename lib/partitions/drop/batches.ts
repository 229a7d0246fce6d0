import 'server-only';
import { setTimeout as delay } from 'node:timers/promises';
import { AppError, refusalOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { groupBy } from '@/lib/core/group-by';
import { onStorageLeader, type Storage } from '@/lib/operations/replicas/health/snapshot';
import { requireAllDataNodes } from '@/lib/operations/replicas/health/unseen-nodes';
import { replicationRole } from '@/lib/partitions/loss/replication';
import {
  chunksWithTasks,
  dropUnchanged,
  type PartitionDrop,
} from '@/lib/protocols/dolphindb/drop-partitions';
import { type ListedChunk, listChunks } from '@/lib/protocols/dolphindb/replicas';
import type { ActionContext } from '@/lib/runs/action';
import { MINUTE } from '@/lib/runs/steps';
import { onRestoreNode } from '@/lib/table-backups/restore/source';
import { noteDropped } from '@/lib/table-backups/restore-points/dropped-chunks';
import { tableNames } from './facts';
import { replicaFindings, roleFindings } from './obstacles';
import type { TableDrop } from './selection';

const BATCH = 100;
const CALL_MS = 30 * MINUTE;
/** How long a partition may stay in a transaction, or on the leader's list after its drop. */
const SETTLE_MS = 2 * MINUTE;
const POLL_MS = 500;

interface DropWork {
  ctx: ActionContext;
  storage: Storage;
  database: string;
  replicationFactor: number;
  /** Runs just before each call. It throws to prevent it. */
  beforeCall?: () => Promise<void>;
  /** Runs after each batch, with the number of its partitions. */
  afterBatch?: (partitions: number) => Promise<void>;
}

const busy = (seen: string): AppError =>
  new AppError('DROP-PARTITIONS-BUSY', {
    en: 'Some partitions stay locked or in a transaction, so Deck stopped. An earlier call to drop them may still be running.',
    zh: '部分分区持续被锁定或处于事务中，Deck 已停止。之前发起的删除调用可能仍在执行。',
    seen,
    remedy: {
      en: 'Wait for the writes, backups or drops on these partitions to end, then resume the run.',
      zh: '请等待这些分区上的写入、备份或删除结束，然后继续执行该任务。',
    },
  });

const stillListed = (seen: string): AppError =>
  new AppError('DROP-NOT-GONE', {
    en: 'DolphinDB accepted the drop, but the leader still lists these partitions.',
    zh: 'DolphinDB 已接受删除请求，但 Leader 仍列出这些分区。',
    seen,
    remedy: {
      en: 'Look for errors in the logs of the leader and the data nodes, then resume the run.',
      zh: '请检查 Leader 和数据节点日志中的错误，然后继续执行该任务。',
    },
  });

const pathsOf = (chunks: ListedChunk[]): string => chunks.map(({ path }) => path).join('\n');
const idsOf = (chunks: { id: string }[]): string[] => chunks.map(({ id }) => id);

function refuse(findings: Finding[]): void {
  if (findings.length > 0) throw refusalOf(findings);
}

/** Returns the chunks that are as reviewed, or whose transaction may yet be rolled back. Throws what forbids their drop. */
async function candidates({ storage, database, replicationFactor }: DropWork, batch: PartitionDrop) {
  await requireAllDataNodes(storage);
  refuse(roleFindings(await replicationRole(storage)));
  if (batch.table && (await tableNames(storage, database)).get(batch.index) !== batch.table) return [];
  const reviewed = new Map(batch.chunks.map(({ id, version }) => [id, version]));
  return onStorageLeader(storage, async (session) => {
    const listed = (await listChunks(session, idsOf(batch.chunks))).filter(
      ({ id, version, state }) =>
        version === reviewed.get(id) || (state === 'CONSTRUCTING' && version - 1 === reviewed.get(id)),
    );
    refuse(replicaFindings(listed, await chunksWithTasks(session, idsOf(listed)), replicationFactor));
    return listed;
  });
}

/** Returns the data node with replicas of most of these chunks, and those chunks. */
function largestShare({ dataNodes }: Storage, chunks: ListedChunk[]) {
  const replicas = chunks.flatMap((chunk) => chunk.replicas.map(({ alias }) => ({ alias, chunk })));
  const byNode = groupBy(replicas, ({ alias }) => alias);
  return dataNodes
    .map((node) => ({ node, own: (byNode.get(node.alias) ?? []).map(({ chunk }) => chunk) }))
    .filter(({ own }) => own.length > 0)
    .sort((a, b) => b.own.length - a.own.length)[0];
}

async function awaitGone({ ctx, storage }: DropWork, ids: string[]): Promise<void> {
  const until = performance.now() + SETTLE_MS;
  for (;;) {
    const left = await onStorageLeader(storage, (session) => listChunks(session, ids));
    if (left.length === 0) return;
    if (performance.now() > until) throw stillListed(pathsOf(left));
    await delay(POLL_MS, undefined, { signal: ctx.signal });
  }
}

async function dropBatch(work: DropWork, batch: PartitionDrop): Promise<void> {
  const { ctx, storage, database } = work;
  let left = batch.chunks;
  let until = performance.now() + SETTLE_MS;
  while (left.length > 0) {
    ctx.signal.throwIfAborted();
    const listed = await candidates(work, { ...batch, chunks: left });
    if (listed.length === 0) return;
    const ready = listed.filter(({ state }) => state === 'COMPLETE');
    const share = largestShare(storage, ready);
    const ids = idsOf(share?.own ?? []);
    let refusal: string | undefined = '';
    if (share) {
      await work.beforeCall?.();
      await noteDropped(ctx.runId, database, ids);
      const drop = { ...batch, chunks: left.filter(({ id }) => ids.includes(id)) };
      refusal = await onRestoreNode(storage.clusterId, share.node, (session) =>
        dropUnchanged(session, drop, { timeoutMs: CALL_MS, signal: ctx.signal }),
      );
    }
    if (refusal === undefined) {
      await awaitGone(work, ids);
      left = left.filter(({ id }) => !ids.includes(id) && listed.some((each) => each.id === id));
      until = performance.now() + SETTLE_MS;
      continue;
    }
    if (share) await noteDropped(ctx.runId, database, ids, false);
    if (performance.now() > until) throw busy(`${refusal}\n${pathsOf(listed)}`.trim());
    await delay(POLL_MS, undefined, { signal: ctx.signal });
  }
}

/** Drops those of the partitions that still have their reviewed table, id and version, and leaves the others. */
export async function dropInBatches(work: DropWork, tables: TableDrop[]): Promise<void> {
  for (const { table, index, chunks: all } of tables)
    for (let at = 0; at < all.length; at += BATCH) {
      const chunks = all.slice(at, at + BATCH);
      await dropBatch(work, { database: work.database, table, index, chunks });
      await work.afterBatch?.(chunks.length);
    }
}
