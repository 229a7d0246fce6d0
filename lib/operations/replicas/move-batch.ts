import { z } from 'zod';
import { shell } from '@/lib/core/commands/quote';
import { formatBytes } from '@/lib/core/format/units';
import { groupBy } from '@/lib/core/group-by';
import { counted } from '@/lib/core/text';
import { crowds, type Move } from '@/lib/operations/replicas/health/balance';
import { Storage } from '@/lib/operations/replicas/health/snapshot';
import { type Order, type Remaining, runMover, unavailable } from '@/lib/operations/scaling/place-replicas';
import { db } from '@/lib/platform/db/client';
import { coldAmong } from '@/lib/protocols/dolphindb/read-only-chunks';
import { type ListedChunk, listChunks } from '@/lib/protocols/dolphindb/replicas';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { Action } from '@/lib/runs/action';
import { capacityOf } from './disk-capacity';
import { isBeingWritten, untilHealthy } from './verify';

export const MoveBatchArgs = Storage.extend({
  /** The moves are in the `RebalanceBatch` row with this number. */
  number: z.number().int(),
  /** `volumeUsageThreshold` by alias. */
  thresholds: z.record(z.string(), z.number()),
});
export type MoveBatchArgs = z.infer<typeof MoveBatchArgs>;

/** Chunks transferred at a time. They cannot be written during the transfer. */
export const CHUNKS_AT_ONCE = 100;

/** Splits moves into groups of at least `size` chunks, except the last. A move is never split. */
export function inGroups(moves: Move[], size: number): Move[][] {
  const groups: Move[][] = [];
  let count = size;
  for (const move of moves) {
    if (count >= size) {
      groups.push([]);
      count = 0;
    }
    groups.at(-1)?.push(move);
    count += move.ids.length;
  }
  return groups;
}

/**
 * Returns the chunks that a move still has to transfer. Since the review, a chunk may have been dropped, or its
 * replicas relocated so that the move is unsafe.
 */
export function pendingOf(
  { from, to, ids }: Move,
  chunks: Map<string, ListedChunk>,
  { placements }: Pick<Storage, 'placements'>,
): ListedChunk[] {
  const nodes = placements.flatMap(({ groups }) => groups.flat());
  const [source, target] = [from, to].map((alias) => nodes.find((node) => node.alias === alias));
  if (!source || !target) return [];
  return ids
    .flatMap((id) => chunks.get(id) ?? [])
    .filter(({ replicas }) => {
      const holders = nodes.filter(({ alias }) => replicas.some((replica) => replica.alias === alias));
      return (
        holders.includes(source) &&
        !holders.some((other) => other !== source && crowds(source, target, other))
      );
    });
}

/** A write may leave the replicas one version behind for a moment. */
const isMovable = ({ state, version, replicas }: ListedChunk): boolean =>
  state !== 'RECOVERING' &&
  replicas.every(
    (each) =>
      !each.corrupted &&
      version - each.version <= (state === 'CONSTRUCTING' ? 1 : 0) &&
      each.version <= version + 1,
  );

/** Adds to `stayed` the chunks that have turned cold since the review, and so stay where they are. */
async function remainingOf(
  session: DdbSession,
  args: MoveBatchArgs,
  moves: Move[],
  stayed: Set<string>,
): Promise<Remaining> {
  const { online, offline } = await unavailable(
    session,
    args.dataNodes.map(({ alias }) => alias),
  );
  // The leader may not list a stopped node's replicas, so their moves would look finished.
  if (offline.length > 0)
    return {
      count: moves.length,
      state: '',
      orders: [],
      obstacles: offline.map((alias) => `${alias}: offline`),
    };
  const listed = await listChunks(
    session,
    moves.flatMap(({ ids }) => ids),
  );
  const chunks = new Map(listed.map((chunk) => [chunk.id, chunk]));
  const cold = await coldAmong(session, listed);
  const room = new Map(
    online.map((node) => [node.alias, capacityOf(node, args.thresholds[node.alias] ?? 1)]),
  );
  const orders: Order[] = [];
  const obstacles = new Set<string>();
  let count = 0;
  for (const move of moves) {
    const { from, to, bytes } = move;
    const due = pendingOf(move, chunks, args);
    for (const { id } of due) if (cold.has(id)) stayed.add(id);
    const pending = due.filter(({ id }) => !cold.has(id));
    count += pending.length;
    const bad = pending.find((chunk) => !isMovable(chunk));
    const left = (room.get(to) ?? 0) - bytes;
    // Two replicas of one chunk never move at the same time.
    if (pending.length === 0 || pending.some(({ id }) => orders.some((order) => order.id === id))) continue;
    if (bad) obstacles.add(`${bad.path}: stale or corrupted replica`);
    else if (left < 0) obstacles.add(`${to}: disk almost full`);
    else {
      room.set(to, left);
      orders.push(...pending.map(({ id }) => ({ id, from, to })));
    }
  }
  return { count, state: '', orders, obstacles: [...obstacles].slice(0, 10) };
}

/** Makes the moves of one batch, and verifies each group of chunks on the leader and the data nodes before the next one moves. */
export const moveBatch: Action<MoveBatchArgs> = {
  name: 'move-replica-batch',
  impact: 'disruptive',
  isRepeatable: true,
  args: MoveBatchArgs,
  describe: () => ({
    commands: [
      shell`# on the leader, signed in: moveReplicas(from, to, chunks), about ${CHUNKS_AT_ONCE} chunks at a time`,
      shell`# until getClusterChunksStatus() and getChunksMeta() on each data node show healthy replicas`,
    ],
  }),
  async apply(ctx, args) {
    const where = { runId_number: { runId: ctx.runId, number: args.number } };
    const moves = (await db().rebalanceBatch.findUniqueOrThrow({ where })).moves as unknown as Move[];
    const bytesOf = (some: Move[]) => some.reduce((sum, { bytes }) => sum + bytes, 0);
    const quiet = { ...ctx, progress: () => undefined };
    const stayed = new Set<string>();
    let done = 0;
    for (const group of inGroups(moves, CHUNKS_AT_ONCE)) {
      ctx.progress(done, bytesOf(moves), 'bytes');
      await runMover(quiet, { ...args, verb: 'moveReplicas' }, (session) =>
        remainingOf(session, args, group, stayed),
      );
      const ids = [...new Set(group.flatMap((move) => move.ids))];
      await untilHealthy(ctx, args, ids, (problem) => isBeingWritten(problem) || problem.cold === true);
      done += bytesOf(group);
    }
    if (stayed.size > 0)
      ctx.log({
        en: `Left out ${counted(stayed.size, 'chunk')} that moved to cold storage after the review.`,
        zh: `已跳过 ${stayed.size} 个在预览之后转入冷存储的 chunk。`,
      });
    const made = moves.filter(({ ids }) => !ids.some((id) => stayed.has(id)));
    for (const [to, own] of groupBy(made, (move) => move.to)) {
      const count = own.flatMap(({ ids }) => ids).length;
      const size = formatBytes(bytesOf(own));
      ctx.log({
        en: `Verified that ${counted(count, 'chunk')} (${size}) moved to node ${to}.`,
        zh: `已确认 ${count} 个 chunk（${size}）已迁移到节点 ${to}。`,
      });
    }
  },
};
