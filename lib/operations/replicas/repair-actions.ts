import { deadlineOf, poll } from '@/lib/cluster/installations/wait';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { groupBy } from '@/lib/core/group-by';
import { counted } from '@/lib/core/text';
import { isGood } from '@/lib/operations/replicas/health/diagnose';
import { onDataNodes, onStorageLeader } from '@/lib/operations/replicas/health/snapshot';
import type { Problem } from '@/lib/operations/replicas/health/types';
import { type Remaining, runMover, unavailable } from '@/lib/operations/scaling/place-replicas';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { coldAmong } from '@/lib/protocols/dolphindb/read-only-chunks';
import {
  deleteReplicas,
  followReplica,
  forgetChunk,
  type ListedChunk,
  listChunks,
  requestReport,
  setLeaderVersion,
} from '@/lib/protocols/dolphindb/replicas';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { Action } from '@/lib/runs/action';
import { type ChunkToRepair, pendingTargets, RepairArgs } from './repair-target';
import { describeProblem, isBeingWritten, untilHealthy } from './verify';

const idsOf = ({ targets }: RepairArgs): string[] => targets.map(({ id }) => id);
const nodesOf = ({ targets }: RepairArgs): string[] => [...new Set(targets.flatMap(({ nodes }) => nodes))];
const holds = ({ replicas }: ListedChunk, alias: string): boolean =>
  replicas.some((each) => each.alias === alias);

async function chunksById(session: DdbSession, args: RepairArgs): Promise<Map<string, ListedChunk>> {
  return new Map((await listChunks(session, idsOf(args))).map((chunk) => [chunk.id, chunk]));
}

/** Makes data nodes report their chunks to the leader again. */
export const reportChunks: Action<RepairArgs> = {
  name: 'report-chunks',
  impact: 'routine',
  args: RepairArgs,
  describe: (args) => ({
    commands: nodesOf(args).map((alias) => shell`# on the leader, signed in: triggerNodeReport(${alias})`),
  }),
  apply: (ctx, args) =>
    onStorageLeader(args, async (session) => {
      for (const alias of nodesOf(args)) {
        await requestReport(session, alias).catch(async (error: unknown) => {
          // DolphinDB's repair tutorial makes this call on the leader, but its function reference on the node.
          if (!isDdbError(error, 'DDB-ERROR')) throw error;
          const dataNodes = args.dataNodes.filter((node) => node.alias === alias);
          const answers = await onDataNodes({ ...args, dataNodes }, [], (own) => requestReport(own, alias));
          if (!answers.has(alias)) throw error;
        });
        ctx.log({
          en: `Deck asked ${alias} to send its list of chunks to the leader controller.`,
          zh: `已要求 ${alias} 向 leader 重新汇报 chunk 信息。`,
        });
      }
    }),
};

/** A replica that has recovered since the review stays. */
const toDelete = ({ nodes, kind, keep }: ChunkToRepair, { replicas }: Problem): string[] => {
  const keptRows = replicas.find(({ alias }) => alias === keep)?.rows;
  const isBad = (each: Problem['replicas'][number]) =>
    each.state !== 'unlisted' && (!isGood(each) || (kind === 'different' && each.rows !== keptRows));
  return replicas.filter((each) => nodes.includes(each.alias) && isBad(each)).map(({ alias }) => alias);
};

/** Deletes the bad replicas of chunks whose kept replica is still good, and waits until the leader no longer lists them. */
export const deleteBadReplicas: Action<RepairArgs> = {
  name: 'delete-bad-replicas',
  impact: 'disruptive',
  args: RepairArgs,
  describe: ({ targets }) => ({
    commands: targets.flatMap(({ id, nodes }) =>
      nodes.map((alias) => shell`# on the leader, signed in: deleteReplicas(${id}, ${alias})`),
    ),
  }),
  async apply(ctx, args) {
    const pending = await pendingTargets(args, (target, problem) => toDelete(target, problem).length > 0);
    const replicas = pending.flatMap(({ target, problem }) =>
      toDelete(target, problem).map((alias) => ({ id: target.id, alias })),
    );
    for (const { problem } of pending) ctx.log(describeProblem(problem));
    ctx.signal.throwIfAborted();
    await onStorageLeader(args, async (session) => {
      for (const [alias, own] of groupBy(replicas, (each) => each.alias))
        await deleteReplicas(
          session,
          own.map(({ id }) => id),
          alias,
        );
    });
    const areGone = async (session: DdbSession) => {
      const chunks = await chunksById(session, args);
      const isListed = ({ id, alias }: (typeof replicas)[number]) =>
        chunks.get(id)?.replicas.some((each) => each.alias === alias);
      const left = replicas.filter(isListed).length;
      ctx.progress(replicas.length - left, replicas.length, 'chunks');
      return left === 0 || undefined;
    };
    if (await poll(ctx, deadlineOf(ctx), () => onStorageLeader(args, areGone), 1000)) return;
    throw new AppError('REPAIR-NOT-DELETED', {
      en: 'Deck asked the leader controller to delete replicas, but some of them are still in the controller’s replica list.',
      zh: '已请求删除的副本仍在 leader 的列表中。',
      remedy: {
        en: 'Look for the reason in the leader controller’s log, then resume the run.',
        zh: '请在 leader 的日志中查找原因，然后继续执行。',
      },
    });
  },
};

async function remainingCopies(session: DdbSession, args: RepairArgs): Promise<Remaining> {
  const { offline, full, obstacles } = await unavailable(
    session,
    args.dataNodes.map(({ alias }) => alias),
  );
  const chunks = await chunksById(session, args);
  const wanted = args.targets.flatMap(({ id, keep: from = '', nodes }) => {
    const chunk = chunks.get(id);
    // One copy of a chunk at a time.
    const to = chunk && nodes.find((alias) => !holds(chunk, alias));
    return to ? [{ id, from, to }] : [];
  });
  // The verification reports those that have turned cold since the review.
  const cold = await coldAmong(session, [...chunks.values()]);
  const open = wanted.filter(({ id }) => !cold.has(id));
  const orders = offline.length > 0 ? [] : open.filter(({ to }) => !full.includes(to));
  return {
    count: open.length,
    cold: wanted.length - open.length,
    state: JSON.stringify(open),
    orders,
    obstacles,
  };
}

/** Copies the kept replica of each chunk to the nodes that lack it. */
export const copyGoodReplicas: Action<RepairArgs> = {
  name: 'copy-good-replicas',
  impact: 'disruptive',
  args: RepairArgs,
  describe: ({ targets }) => ({
    commands: targets.flatMap(({ id, keep = '', nodes }) =>
      nodes.map((alias) => shell`# on the leader, signed in: copyReplicas(${keep}, ${alias}, ${id})`),
    ),
  }),
  apply: (ctx, args) =>
    runMover(ctx, { ...args, verb: 'copyReplicas' }, (session) => remainingCopies(session, args)),
};

const keptVersion = ({ keep = '', versions }: ChunkToRepair): number => versions[keep] ?? 0;

/** Changes the leader's record of chunks that still have the reviewed problem. */
export const correctMetadata: Action<RepairArgs> = {
  name: 'correct-chunk-metadata',
  impact: 'disruptive',
  args: RepairArgs,
  describe: ({ repair, targets }) => ({
    commands: targets.map((target) => {
      const { id, path, keep = '' } = target;
      if (repair === 'forget')
        return shell`# on the leader, signed in: deleteChunkMetaOnMasterById(${path}, ${id})`;
      return repair === 'adopt'
        ? shell`# on the leader, signed in: forceCorrectVersionByReplica(${id}, ${keep})`
        : shell`# on the leader, signed in: updateChunkVersionOnMaster(${id}, ${keptVersion(target)})`;
    }),
  }),
  async apply(ctx, args) {
    const pending = await pendingTargets(
      args,
      (target, { version }) => args.repair === 'forget' || version !== keptVersion(target),
    );
    await onStorageLeader(args, async (session) => {
      for (const { target, problem } of pending) {
        ctx.signal.throwIfAborted();
        ctx.log(describeProblem(problem));
        if (args.repair === 'forget') await forgetChunk(session, target.path, target.id);
        else if (args.repair === 'adopt') await followReplica(session, target.id, target.keep ?? '');
        else await setLeaderVersion(session, target.id, keptVersion(target));
      }
    });
  },
};

/** Waits until the repaired chunks are healthy on the leader and on every data node. */
export const verifyRepair: Action<RepairArgs> = {
  name: 'verify-replicas',
  impact: 'routine',
  args: RepairArgs,
  describe: () => ({
    commands: [
      shell`# compare getClusterChunksStatus() on the leader with getChunksMeta() and getTabletsMeta() on each data node`,
    ],
  }),
  async apply(ctx, args) {
    const wasStuck = new Set(args.targets.flatMap(({ id, kind }) => (kind === 'stuck' ? [id] : [])));
    await untilHealthy(
      ctx,
      args,
      idsOf(args),
      (problem) => isBeingWritten(problem) && !wasStuck.has(problem.id),
    );
    const count = args.targets.length;
    ctx.log({
      en: `The leader controller and all data nodes agree on the state of ${counted(count, 'chunk')}.`,
      zh: `leader 与所有数据节点对这 ${count} 个 chunk 的记录一致。`,
    });
  },
};
