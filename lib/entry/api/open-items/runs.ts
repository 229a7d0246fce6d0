import 'server-only';
import { waysAfterRun } from '@/lib/cluster/state/run-ways';
import { joinTexts, type Text } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import { isAbandoned } from '@/lib/runs/abandon';
import { policyOf, superseding } from '@/lib/runs/policy';
import { getRunView } from '@/lib/runs/queries';
import { activeStatuses } from '@/lib/runs/transitions';
import { type Found, runWay, type Source, type Subject, way } from './item';

const RECENT_RUNS = 500;

const stopped: Record<string, Text> = {
  failed: { en: 'failed', zh: '已失败' },
  cancelled: { en: 'was cancelled', zh: '已取消' },
  interrupted: { en: 'was interrupted', zh: '被中断' },
  paused: { en: 'is paused', zh: '已暂停' },
};

async function stoppedItem(cluster: Subject, runId: string, message: Text): Promise<Found> {
  const { canResume, obstacle, operations } = await waysAfterRun(cluster.state, runId);
  const starts = operations.filter(({ operation }) => operation === 'start');
  return {
    kind: 'run',
    message: obstacle ? joinTexts(message, obstacle.message) : message,
    commands: canResume
      ? [way({ en: 'Resume', zh: '继续' }, 'runs', 'resume', runId, '--wait')]
      : starts.flatMap(({ label, ...request }) => runWay(label, cluster, request)),
  };
}

/** Runs in progress, and stopped ones that can be resumed and have not been tried again. */
export const runs: Source = async (cluster) => {
  const clusterId = cluster.id;
  const recent = await db().run.findMany({
    where: { clusterId },
    omit: { plan: true },
    orderBy: [{ createdAt: 'desc' }, { id: 'desc' }],
    take: RECENT_RUNS,
  });
  const found: Found[] = [];
  for (const run of recent) {
    const isActive = activeStatuses.some((status) => status === run.status);
    if (!isActive) {
      if (!stopped[run.status] || recent.find(({ kind }) => kind === run.kind) !== run) continue;
      if (run.status === 'cancelled' && policyOf(run.kind).effect === 'none') continue;
      if ((await db().run.count({ where: superseding(run) })) > 0) continue;
    }
    const { title, canResume } = await getRunView(run.id);
    if (!isActive && (!canResume || isAbandoned(run))) continue;
    const { en, zh } = stopped[run.status] ?? { en: 'is in progress', zh: '正在执行' };
    const message = { en: `The run “${title.en}” ${en}.`, zh: `任务“${title.zh}”${zh}。` };
    const wait = way({ en: 'Wait for it', zh: '等待完成' }, 'runs', 'wait', run.id);
    found.push(
      isActive ? { kind: 'run', message, commands: [wait] } : await stoppedItem(cluster, run.id, message),
    );
  }
  return found;
};

export const requests: Source = async ({ id: clusterId, name }) => {
  const open = await db().changeRequest.findMany({
    where: { clusterId, state: { in: ['pending', 'scheduled'] } },
    select: { id: true, title: true, state: true, startAt: true },
    orderBy: { createdAt: 'asc' },
  });
  return open.map(({ id, title, state, startAt }) => {
    const { en, zh } = title as unknown as Text;
    const command = (label: Text, verb: string) => way(label, 'requests', verb, id, '--cluster', name);
    const withdraw = command({ en: 'Withdraw', zh: '撤回' }, 'withdraw');
    const at = startAt?.toISOString();
    return state === 'pending'
      ? {
          kind: 'request',
          message: { en: `“${en}” is waiting for approval.`, zh: `“${zh}”正在等待审批。` },
          commands: [command({ en: 'Review it as a second user', zh: '由他人审批' }, 'approve'), withdraw],
        }
      : {
          kind: 'request',
          message: { en: `“${en}” will start at ${at}.`, zh: `“${zh}”将于 ${at} 开始。` },
          commands: [withdraw],
        };
  });
};
