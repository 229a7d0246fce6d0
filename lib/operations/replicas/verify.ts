import { deadlineOf, poll } from '@/lib/cluster/installations/wait';
import { AppError } from '@/lib/core/errors/errors';
import { counted } from '@/lib/core/text';
import {
  onStorageLeader,
  problemsIn,
  type Storage,
  takeSnapshot,
} from '@/lib/operations/replicas/health/snapshot';
import type { Problem } from '@/lib/operations/replicas/health/types';
import { recoveryFailures, recoveryTasks } from '@/lib/protocols/dolphindb/chunks';
import type { ActionContext, Saw, Wait } from '@/lib/runs/action';
import { skippable } from '@/lib/runs/wait';

/** After this many polls without a recovery task, waiting longer will not help. */
const IDLE_POLLS = 10;

/** Returns a line for logs and error details. */
export const describeProblem = ({ path, kind, version, replicas, cold }: Problem): string =>
  `${path}: ${kind}${cold ? ' (cold storage)' : ''}, version ${version}; ${replicas.map((each) => `${each.alias} ${each.state} ${each.version}`).join(', ')}`;

async function watchChunks(
  ctx: ActionContext,
  storage: Storage,
  ids: string[],
  tolerated: (problem: Problem) => boolean,
  saw: Saw,
): Promise<void> {
  let open = ids;
  let idle = 0;
  let seen: string[] = [];
  const round = async () => {
    const snapshot = await takeSnapshot(storage, open);
    const problems = (await problemsIn(storage, snapshot)).filter((problem) => !tolerated(problem));
    if (snapshot.offline.length + snapshot.unknown.length === 0) open = problems.map(({ id }) => id);
    ctx.progress(ids.length - open.length, ids.length, 'chunks');
    if (open.length === 0) return true;
    seen = [
      ...snapshot.offline.map((alias) => `${alias}: offline`),
      ...snapshot.unknown.map((alias) => `${alias}: not registered in Deck`),
      ...problems.slice(0, 5).map(describeProblem),
    ];
    saw(seen.join('\n'));
    idle = (await onStorageLeader(storage, (session) => recoveryTasks(session))) > 0 ? 0 : idle + 1;
    return idle < IDLE_POLLS ? undefined : false;
  };
  if (await poll(ctx, deadlineOf(ctx), round, 1000)) return;
  throw new AppError('REPLICAS-UNVERIFIED', {
    en: `Deck could not confirm healthy replicas for ${counted(open.length, 'chunk')}.`,
    zh: `无法确认 ${open.length} 个 chunk 的副本状态正常。`,
    seen: [...seen, ...(await onStorageLeader(storage, recoveryFailures))].join('\n'),
    remedy: {
      en: 'Start any stopped data nodes and resume the run. If no node is stopped, open Replicas on the Data tab and try another way to repair the chunks.',
      zh: '若有数据节点已停止，请启动后继续执行。否则请打开“数据”页的“副本”，尝试下一种修复方式。',
      targets: ['page replicas'],
    },
  });
}

const healthy: Omit<Wait, 'name'> = {
  what: {
    en: 'the leader and the data nodes to report healthy replicas',
    zh: 'leader 和数据节点均报告副本正常',
  },
  risk: {
    en: 'These chunks may still have stale or missing replicas when the run goes on.',
    zh: '任务继续时，这些 chunk 仍可能有过期或缺失的副本。',
  },
};

/**
 * Waits until the leader and every data node have agreed on each of these chunks, or show only a problem that is `tolerated`. A chunk that is being written
 * counts as healthy if its replicas do. Throws REPLICAS-UNVERIFIED.
 */
export async function untilHealthy(
  ctx: ActionContext,
  storage: Storage,
  ids: string[],
  tolerated: (problem: Problem) => boolean,
): Promise<void> {
  await skippable(ctx, { ...healthy, name: ids.join() }, (waiting, saw) =>
    watchChunks(waiting, storage, ids, tolerated, saw),
  );
}

/** Returns whether a chunk only looks stuck because a write is under way. */
export const isBeingWritten = ({ kind, state }: Problem): boolean =>
  kind === 'stuck' && state === 'CONSTRUCTING';
