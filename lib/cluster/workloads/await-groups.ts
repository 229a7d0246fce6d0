import 'server-only';
import pMap from 'p-map';
import { answers } from '@/lib/cluster/installations/process/node-watch';
import { deadlineOf, poll } from '@/lib/cluster/installations/wait';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import { hasMajority } from '@/lib/core/topology/majority';
import { mvccLeader, streamingLeader } from '@/lib/protocols/dolphindb/raft-groups';
import type { ActionContext, Saw, Wait } from '@/lib/runs/action';
import { skippable } from '@/lib/runs/wait';
import { agreedLeader, type MemberView, rowsBehind, type WorkGroup } from './quorum';
import { ASK, NODES_AT_ONCE, readWorkload, withAccount } from './read';
import type { Workload } from './types';

const POLL_MS = 1000;
/** An election of an MVCC group can take two minutes. A member that is catching up gets this long after each sign of progress. */
const STALLED_MS = 300_000;

/** Returns the members of these groups that respond. One that is about to stop counts while it runs, because it may serve its group unseen. */
export async function membersUp(
  groups: WorkGroup[],
  nodes: NodeArgs[],
  leaving: Workload[],
): Promise<Set<string>> {
  const members = nodes.filter(({ alias }) => groups.some((group) => group.members.includes(alias)));
  const up = await pMap(members, (node) => answers(node).catch(() => false), { concurrency: NODES_AT_ONCE });
  const hidden = leaving.flatMap(({ state, node }) => (state === 'unread' ? node : []));
  return new Set([...members.filter((_, at) => up[at]), ...hidden].map(({ alias }) => alias));
}

/** Returns nothing for a node that is down, or that runs without the group because it has not restarted since the group was configured. */
async function viewOf(
  clusterId: string,
  node: NodeArgs,
  { id, parameter }: WorkGroup,
): Promise<MemberView[]> {
  const isStreaming = parameter === 'streamingRaftGroups';
  const { state, tables, groups, mvccGroups, problem } = await readWorkload(clusterId, node);
  if (state === 'down' || (isStreaming ? groups : mvccGroups)?.every((group) => group.id !== id)) return [];
  const ask = isStreaming ? streamingLeader : mvccLeader;
  const leader = await withAccount(clusterId, node, (session) => ask(session, id, ASK)).catch(
    (error: unknown) => {
      if (!isAppError(error)) throw error;
    },
  );
  const own = tables?.filter(({ raftGroup }) => isStreaming && raftGroup === id);
  const rows = new Map(own?.map(({ name, totalRows = 0 }) => [name, totalRows]));
  return [{ alias: node.alias, leader: (own && leader) || '', rows, problem: problem?.en }];
}

function notReady(id: number, seen: string): AppError {
  return new AppError('WORK-GROUP-BEHIND', {
    en: `Deck could not confirm that the members of Raft group ${id} agree on a leader and have caught up.`,
    zh: `Deck 未能确认 Raft 组 ${id} 的各成员已就 leader 达成一致且数据已追平。`,
    seen,
    remedy: {
      en: 'Check the logs of the members. Stop none of the others until the group has recovered. If the run is unfinished, resume it then.',
      zh: '请查看各成员的日志。该组恢复之前不要停止其他成员；若任务尚未完成，请在恢复后继续执行。',
    },
  });
}

/**
 * Waits until the members name one leader, and those that stay have the rows that the leader had then. Later rows do
 * not count, or an ingesting group would never pass. A group without a majority has nothing to wait for.
 */
async function watchGroup(
  ctx: ActionContext,
  group: WorkGroup,
  members: NodeArgs[],
  leaving: string[],
  saw: Saw,
): Promise<void> {
  let target: Map<string, number> | undefined;
  let last = { seen: '', behind: Number.POSITIVE_INFINITY, at: performance.now() };
  const ask = async (): Promise<boolean | undefined> => {
    const all = (await Promise.all(members.map((node) => viewOf(ctx.clusterId, node, group)))).flat();
    if (!hasMajority(all.length, group.members.length)) return true;
    // The member that is about to restart may be the broken one.
    const staying = all.filter(({ alias }) => !leaving.includes(alias));
    const leader = agreedLeader(all.filter((view) => staying.includes(view) || view.leader));
    if (leader) target = new Map([...(target ?? leader.rows)].filter(([table]) => leader.rows.has(table)));
    const lag = (view: MemberView): number => rowsBehind(view, target ?? new Map());
    const behind = leader ? staying.reduce((sum, view) => sum + lag(view), 0) : Number.POSITIVE_INFINITY;
    if (behind === 0) return true;
    if (!last.seen)
      ctx.log({
        en: `waiting until Raft group ${group.id} has a leader and its members have caught up`,
        zh: `等待 Raft 组 ${group.id} 选出 leader 且各成员数据追平`,
      });
    const seen = all
      .map(
        (view) =>
          `${view.alias}: leader ${view.leader || '?'}, rows behind ${lag(view)}. ${view.problem ?? ''}`,
      )
      .join('\n');
    saw(seen);
    last = behind < last.behind ? { seen, behind, at: performance.now() } : { ...last, seen };
    return performance.now() - last.at > STALLED_MS ? false : undefined;
  };
  if (!(await poll(ctx, deadlineOf(ctx), ask, POLL_MS))) throw notReady(group.id, last.seen);
}

const groupWait = ({ id, parameter }: WorkGroup, leaving: string[]): Wait => ({
  name: `${parameter} ${id} ${leaving.join()}`,
  what: {
    en: `the members of Raft group ${id} to agree on a leader and catch up`,
    zh: `Raft 组 ${id} 选出 leader 且各成员数据追平`,
  },
  risk: {
    en: 'If a member is behind when another one stops, the group’s tables can reject writes and its subscribers can stall.',
    zh: '若某个成员尚未追平时又停止了另一个成员，该组的表可能拒绝写入，订阅也可能停滞。',
  },
});

/** Waits for a group to catch up, and returns the problem if it does not. */
export async function awaitGroup(
  ctx: ActionContext,
  group: WorkGroup,
  members: NodeArgs[],
  leaving: string[] = [],
): Promise<AppError | undefined> {
  try {
    await skippable(ctx, groupWait(group, leaving), (waiting, saw) =>
      watchGroup(waiting, group, members, leaving, saw),
    );
    return undefined;
  } catch (error) {
    if (isAppError(error) && error.code === 'WORK-GROUP-BEHIND') return error;
    throw error;
  }
}
