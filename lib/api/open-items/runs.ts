import 'server-only';
import { awaitingApproval, isRequester } from '@/lib/change-control/approvers';
import { holdOf } from '@/lib/change-control/hold';
import { waysAfterRun } from '@/lib/cluster/observe/run-ways';
import { can } from '@/lib/core/access/access';
import { deckCommand } from '@/lib/core/commands/deck-command';
import { joinTexts, type Text } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import { isHeld } from '@/lib/platform/settings/restore-hold';
import { isAbandoned } from '@/lib/runs/abandon';
import { newestFirst } from '@/lib/runs/order';
import { policyOf } from '@/lib/runs/policy';
import { getRunView } from '@/lib/runs/queries';
import { supersededBy } from '@/lib/runs/superseded';
import { activeStatuses } from '@/lib/runs/transitions';
import type { Caller } from '../request';
import {
  type Cause,
  type ClusterWithState,
  type Found,
  leftById,
  runWay,
  type Source,
  stepWay,
} from './item';

const RECENT_RUNS = 500;

const ON_HOLD: Text = {
  en: 'It is on hold after a restore of Deck, and may have ended since the backup.',
  zh: 'Deck 从备份恢复后，该任务处于挂起状态，它在备份之后可能已结束。',
};

const stopped: Record<string, Text> = {
  failed: { en: 'failed', zh: '已失败' },
  cancelled: { en: 'was cancelled', zh: '已取消' },
  interrupted: { en: 'was interrupted', zh: '被中断' },
  paused: { en: 'is paused', zh: '已暂停' },
};

async function stoppedItem(cluster: ClusterWithState, runId: string, message: Text): Promise<Found> {
  const { canResume, obstacle, operations } = await waysAfterRun(cluster.state, runId);
  const starts = operations.filter(({ operation }) => operation === 'start');
  return {
    kind: 'run',
    message: obstacle ? joinTexts(message, obstacle.message) : message,
    commands: canResume
      ? stepWay({ en: 'Resume', zh: '继续' }, cluster.name, { kind: 'run', action: 'resume', runId })
      : starts.flatMap(({ label, ...request }) => runWay(label, cluster, request)),
  };
}

/** A paused run that a newer one has ended. `changeSources` has the command that runs it again. */
async function endedItem(runId: string): Promise<Found> {
  const { title } = await getRunView(runId);
  return {
    kind: 'run',
    message: {
      en: `A newer run has ended the paused run “${title.en}”. If you still need it, start the operation again.`,
      zh: `已暂停的任务“${title.zh}”已被较新的任务终结。如仍需要，请重新发起该操作。`,
    },
    commands: [{ label: { en: 'Give it up', zh: '放弃' }, command: deckCommand.run('cancel', runId) }],
  };
}

/** Runs in progress, and stopped ones that can be resumed and have not been tried again. */
export const runs: Source = async (cluster) => {
  const clusterId = cluster.id;
  const recent = await db().run.findMany({
    where: { clusterId },
    omit: { plan: true },
    orderBy: [...newestFirst, { id: 'desc' }],
    take: RECENT_RUNS,
  });
  const found: Found[] = [];
  for (const run of recent) {
    const isActive = activeStatuses.some((status) => status === run.status);
    if (!isActive) {
      if (!stopped[run.status] || recent.find(({ kind }) => kind === run.kind) !== run) continue;
      if (run.status === 'cancelled' && policyOf(run.kind).effect === 'none') continue;
      if (await supersededBy(run)) {
        // An upgrade has its own item, and a move is over once its copy is discarded.
        const isOver =
          policyOf(run.kind).hasOwnRecord ||
          (run.kind === 'move-directory' &&
            !cluster.state.unfinished.some((open) => open.run?.id === run.id));
        if (run.status === 'paused' && !isOver) found.push(await endedItem(run.id));
        continue;
      }
    }
    const { title, canResume } = await getRunView(run.id);
    if (!isActive && (!canResume || isAbandoned(run))) continue;
    const { en, zh } = stopped[run.status] ?? { en: 'is in progress', zh: '正在执行' };
    const plain = { en: `The run “${title.en}” ${en}.`, zh: `任务“${title.zh}”${zh}。` };
    const message = (await isHeld('resume', run.id)) ? joinTexts(plain, ON_HOLD) : plain;
    const wait = { label: { en: 'Wait for it', zh: '等待完成' }, command: deckCommand.run('wait', run.id) };
    const item = isActive
      ? { kind: 'run', message, commands: [wait] }
      : await stoppedItem(cluster, run.id, message);
    found.push({ ...item, isLeftBy: leftById(run.id) });
  }
  return found;
};

/** Returns the cluster's runs with these ids. Any other id is taken for a change request's. */
export async function causesOf(clusterId: string, ids: string[]): Promise<Cause[]> {
  const known = await db().run.findMany({
    where: { clusterId, id: { in: ids } },
    select: { id: true, kind: true },
  });
  return ids.map((id) => known.find((run) => run.id === id) ?? { id });
}

/** Open change requests, with the commands that this user may run. */
export async function requests({ id: clusterId, name }: ClusterWithState, actor: Caller): Promise<Found[]> {
  const open = await db().changeRequest.findMany({
    where: { clusterId, state: { in: ['pending', 'scheduled'] } },
    orderBy: { createdAt: 'asc' },
  });
  const holds = await Promise.all(open.map(holdOf));
  const approvable = open.length > 0 ? await awaitingApproval(actor) : [];
  return open.map((row, index) => {
    const { id, title, state, startAt } = row;
    const { en, zh } = title as unknown as Text;
    const command = (label: Text, verb: 'approve' | 'withdraw') => ({
      label,
      command: deckCommand.request(verb, id, name),
    });
    const mayWithdraw = isRequester(row, actor) && can(actor.access, 'operator', clusterId);
    const commands = [
      ...(approvable.includes(id)
        ? [command({ en: 'Review it as a second user', zh: '由他人审批' }, 'approve')]
        : []),
      ...(mayWithdraw ? [command({ en: 'Withdraw', zh: '撤回' }, 'withdraw')] : []),
    ];
    const at = startAt?.toISOString();
    const hold = holds[index];
    const isLeftBy = leftById(id);
    return state === 'pending'
      ? {
          kind: 'request',
          message: { en: `“${en}” is waiting for approval.`, zh: `“${zh}”正在等待审批。` },
          commands,
          isLeftBy,
        }
      : {
          kind: 'request',
          message: hold
            ? joinTexts({ en: `“${en}” is scheduled for ${at}.`, zh: `“${zh}”定于 ${at} 开始。` }, hold)
            : { en: `“${en}” will start at ${at}.`, zh: `“${zh}”将于 ${at} 开始。` },
          commands,
          isLeftBy,
        };
  });
}
