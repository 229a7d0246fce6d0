// What a new run does to the runs and requests that are waiting.
import 'server-only';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Text } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import type { ChangeRequest } from '@/lib/platform/db/generated/client';
import type { Plan } from '@/lib/runs/plan';
import { effectsOf } from '@/lib/runs/registry';
import { storedHeading } from '@/lib/runs/stored-plan';
import {
  OPEN_STATES,
  planOf,
  preventsResume,
  type Reviewed,
  supersededBy,
  type Waiting,
  waitingRuns,
} from '@/lib/runs/superseded';
import { laneOf, type OperationName } from '@/lib/state/operation-table';

export const ENDS_WORK = 'RUN-ENDS-WORK';

async function endFinding({ run: { id, status }, requests: [request] }: Waiting): Promise<Finding> {
  const { en, zh } = storedHeading({ plan: await planOf(db(), id) }).title;
  const which = status === 'paused' ? { en: 'paused', zh: '已暂停' } : { en: 'stopped', zh: '已停止' };
  const at = request?.startAt?.toISOString();
  const asked = at
    ? { en: ` Its resume, scheduled for ${at}, will not happen.`, zh: `原定于 ${at} 的继续执行将被取消。` }
    : { en: ' The request to resume it will be closed.', zh: '继续该任务的申请将被关闭。' };
  return finding.warning(ENDS_WORK, {
    en: `This ends the ${which.en} run “${en}”, which can then no longer be resumed.${request ? asked.en : ''}`,
    zh: `此操作会终结${which.zh}的任务“${zh}”，该任务此后无法继续。${request ? asked.zh : ''}`,
    seen: `run ${id}`,
    remedy: {
      en: 'If you still need that run, let it finish first, or start its operation again afterwards.',
      zh: '如仍需要该任务，请先让它执行完毕，或事后重新发起该操作。',
    },
  });
}

/** These change the nodes, config files or version from which a request's plan was made, or hold its nodes. */
const OUTDATES_PLANS: string[] = [
  'add-volume',
  'configure',
  'destroy',
  'maintenance-enter',
  'move-directory',
  'recover-controller',
  'rescan',
  'restore',
  'setup',
  'upgrade',
  'upgrade-rollback',
] satisfies OperationName[];

/** Notes the scheduled requests that this plan may invalidate. Deck knows for sure only when each is due. */
async function scheduledFindings(clusterId: string, { kind }: Plan): Promise<Finding[]> {
  if (!OUTDATES_PLANS.includes(kind)) return [];
  const requests = await db().changeRequest.findMany({
    where: {
      clusterId,
      operation: { not: 'resume' },
      state: { in: OPEN_STATES },
      startAt: { gt: new Date() },
    },
    orderBy: { startAt: 'asc' },
  });
  return requests.map(({ id, title, startAt }) => {
    const { en, zh } = title as unknown as Text;
    const at = startAt?.toISOString();
    return finding.info('RUN-OUTDATES-REQUEST', {
      en: `“${en}” is scheduled for ${at}. It will not start if this operation changes its plan or blocks it.`,
      zh: `“${zh}”已排期于 ${at} 执行。若此操作改变了它的计划或使其受阻，它将不会开始。`,
      seen: `request ${id}`,
      remedy: {
        en: 'To be sure that it starts, withdraw that request and schedule it again after this operation.',
        zh: '为确保它能够开始，请撤回该申请，并在此操作完成后重新排期。',
      },
    });
  });
}

/** Returns those of these nodes that a request would start if they were down. */
function startedBy({ operation, reviewed }: ChangeRequest, aliases: string[]): string[] {
  const { summary, parameters } = (reviewed ?? {}) as Reviewed;
  // A start covers all its selected nodes, including those that were running at its review.
  if (operation === 'start') {
    const chosen = new Map(parameters).get('aliases');
    return aliases.filter((alias) => chosen?.includes(JSON.stringify(alias)) ?? true);
  }
  const started = (summary?.nodes ?? []).flatMap(({ alias, restarts, before, after }) =>
    restarts || (after === 'running' && before !== 'running') ? alias : [],
  );
  return aliases.filter((alias) => started.includes(alias));
}

/** A stop changes no request's plan, so those that start its nodes stay open. */
async function startingFindings(clusterId: string, plan: Plan, endedIds: string[]): Promise<Finding[]> {
  if (plan.kind !== 'stop') return [];
  const stopped = new Set(plan.stages.flatMap(({ steps }) => steps.flatMap((step) => effectsOf(step).stops)));
  const requests = await db().changeRequest.findMany({
    where: { clusterId, id: { notIn: endedIds }, state: { in: OPEN_STATES }, expiresAt: { gt: new Date() } },
    orderBy: { expiresAt: 'asc' },
  });
  return requests.flatMap((request) => {
    const aliases = startedBy(request, [...stopped]);
    if (aliases.length === 0) return [];
    const { en, zh } = request.title as unknown as Text;
    const at = request.startAt?.toISOString();
    const waits = at
      ? { en: `is scheduled for ${at}`, zh: `已排期于 ${at} 执行` }
      : { en: 'waits for approval', zh: '正在等待审批' };
    return finding.warning('RUN-STARTS-LATER', {
      en: `“${en}” ${waits.en}. This stop does not cancel it, so it may start these nodes again: ${aliases.join(', ')}.`,
      zh: `“${zh}”${waits.zh}。本次停止不会取消该申请，它可能再次启动以下节点：${aliases.join('、')}。`,
      seen: `request ${request.id}`,
      remedy: {
        en: 'If the nodes must stay stopped, withdraw that request.',
        zh: '如需让这些节点保持停止，请撤回该申请。',
      },
    });
  });
}

/** Names each waiting run that this plan would end if it started now, and each request that it may end or that may undo it. */
export async function waitingWorkFindings(clusterId: string, plan: Plan): Promise<Finding[]> {
  const newer = { kind: plan.kind, lane: laneOf(plan.kind), createdAt: new Date() };
  const ended: Waiting[] = [];
  for (const waiting of await waitingRuns(clusterId))
    if (
      (await preventsResume(db(), newer, async () => plan, waiting.run)) &&
      !(await supersededBy(waiting.run))
    )
      ended.push(waiting);
  const endedIds = ended.flatMap(({ requests }) => requests.map(({ id }) => id));
  return [
    ...(await Promise.all(ended.map(endFinding))),
    ...(await scheduledFindings(clusterId, plan)),
    ...(await startingFindings(clusterId, plan, endedIds)),
  ];
}
