import 'server-only';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import { auditDenied } from '@/lib/platform/audit/denied';
import { type Actor, about } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { type ChangeRequest, Prisma } from '@/lib/platform/db/generated/client';
import { previewOf } from '@/lib/runs/outline';
import type { PlanPreview } from '@/lib/runs/outline-view';
import { json } from '@/lib/runs/store';
import { isRequester, objectionTo } from './approvers';
import { badStartTime, frozen, notOpen } from './errors';
import { recordEvent } from './events';
import { lapseOf } from './lapse';
import { addedOverride, overrideTitle, requestOverride } from './override';
import { onRequest } from './request-actor';
import { samePlan } from './review-now';
import { expiryBefore, identityOf } from './rights';
import { rulesOf } from './rules';
import { startDue } from './scheduler';
import type { Approved, RequestRef, RequestSummary, Started, StartOptions } from './schemas';
import { applySetting } from './setting-requests';
import { isSetting } from './settings';
import {
  closeRequest,
  failRequest,
  GRACE_MS,
  type Override,
  overrideDetails,
  partiesOf,
  payloadOf,
} from './store';
import { blockingFreeze, overrideAt, overrideOf, startTimeOf } from './timing';

const findRequest = ({ clusterId, id }: RequestRef) =>
  db().changeRequest.findFirstOrThrow({
    where: { id, clusterId },
    include: { cluster: { select: { name: true } } },
  });

type FoundRequest = Awaited<ReturnType<typeof findRequest>>;

/** Voids the request under the actor's name if `work` finds it out of date. */
const voiding = <T>(row: ChangeRequest, actor: Actor, work: Promise<T>): Promise<T> =>
  work.catch(async (error: unknown) => {
    if (isAppError(error) && error.code === 'CHANGE-PLAN-CHANGED') await failRequest(row, error, actor);
    throw error;
  });

/** Throws unless the actor may approve the request. Closes it and throws if it can no longer take effect. */
async function requireApprovable(row: FoundRequest, actor: Actor, added?: Override): Promise<void> {
  const { id, clusterId, title } = row;
  const objection = await objectionTo(row, actor, added);
  if (objection) {
    await auditDenied(onRequest(row, actor), {
      action: 'change.approve',
      ...about('cluster', clusterId, row.cluster.name),
      details: { title, requestId: id, code: objection.code, reason: objection.text },
    });
    throw objection;
  }
  const lapse = await lapseOf(row);
  if (!lapse) return;
  await failRequest(row, lapse, actor);
  throw lapse;
}

/** Returns what became of an approved request. Throws the error that closed it, if any. */
function outcomeOf({ id, runId, error }: ChangeRequest): Started {
  const closed = error as RequestSummary['error'];
  if (closed)
    throw new AppError(closed.code, { ...closed.text, ...(closed.remedy && { remedy: closed.remedy }) });
  return runId ? { state: 'started', runId } : { state: 'waiting', requestId: id };
}

/** The approver may postpone a run, but not bring it forward. Undefined means now. */
function approvedTime({ startAt: requested }: ChangeRequest, chosen: string | undefined): Date | undefined {
  const at = startTimeOf(chosen);
  if (at && requested && at < requested)
    throw badStartTime({
      en: 'When you approve a request, you can postpone its start time, but you cannot make it earlier.',
      zh: '审批时只能推迟申请中的开始时间，不能提前。',
    });
  return at ?? (requested && requested > new Date() ? requested : undefined);
}

/**
 * Approves a request. A setting takes effect at once. A run starts at `startAt`, else at the requested time, else now.
 * If the approver overrides a freeze, the request waits for a second user. The caller checks the operator role.
 */
export async function approveRequest(input: RequestRef & StartOptions, actor: Actor): Promise<Approved> {
  const row = await findRequest(input);
  const { id, clusterId, title } = row;
  const rules = await rulesOf(clusterId);
  const added = addedOverride(row, rules, input.startAt ? new Date(input.startAt) : undefined);
  await requireApprovable(row, actor, added);
  const intent: { kind: string } = payloadOf(row).intent;
  if (isSetting(intent)) {
    if (input.startAt)
      throw badStartTime({
        en: 'A setting takes effect as soon as it is approved, so it cannot have a start time.',
        zh: '设置在批准后立即生效，不能指定开始时间。',
      });
    await voiding(row, actor, applySetting(row, intent, actor, input.note));
    return { state: 'applied', requestId: id };
  }
  const later = approvedTime(row, input.startAt);
  const { requester } = partiesOf(row);
  const expiry = (await expiryBefore(db(), requester, later)) ?? (await expiryBefore(db(), actor, later));
  if (expiry) throw expiry;
  const subject = await voiding(row, actor, samePlan(row, actor));
  const startAt = later ?? new Date();
  const freeze = blockingFreeze(rules, subject, startAt);
  const given = await overrideOf(clusterId, freeze, input.overrideReason, actor);
  const requested = overrideAt(partiesOf(row).override, startAt);
  const override = requested ?? given;
  if (freeze && !override) throw frozen(freeze, rules.timeZone);
  if (given && !requested && rules.approval) {
    await requestOverride(row, { override: given, startAt: later, note: input.note }, actor);
    return { state: 'waiting', requestId: id };
  }
  // The requester approves only the override. The administrator who added it has approved the run.
  const overrider = isRequester(row, actor) ? added?.by : undefined;
  await db().$transaction(async (tx) => {
    const { count } = await tx.changeRequest.updateMany({
      where: { id, state: 'pending', expiresAt: { gt: new Date() } },
      data: {
        state: 'scheduled',
        approver: json(identityOf(overrider ?? actor)),
        approvedAt: new Date(),
        comment: input.note || row.comment,
        override: override ? json(override) : Prisma.DbNull,
        startAt,
        expiresAt: new Date(startAt.getTime() + GRACE_MS),
      },
    });
    if (count === 0) throw notOpen();
    const details = {
      title: overrider ? overrideTitle(row) : title,
      requester: (overrider ?? requester).userName,
      startAt,
      ...overrideDetails(override),
    };
    const approver = onRequest(row, actor, input.note);
    await recordEvent(tx, approver, { action: 'change.approve', clusterId, requestId: id, details });
  });
  if (!later) await startDue(await findRequest(input), actor);
  return outcomeOf(await findRequest(input));
}

/** Rejects a request at any time before its run starts. The caller checks the operator role. */
export async function rejectRequest(
  input: RequestRef & Pick<StartOptions, 'note'>,
  actor: Actor,
): Promise<void> {
  const ending = { state: 'rejected', by: actor, comment: input.note ?? '' } as const;
  if (!(await closeRequest(await findRequest(input), ending))) throw notOpen();
}

/** Withdraws the actor's own request at any time before its run starts. */
export async function withdrawRequest(input: RequestRef, actor: Actor): Promise<void> {
  const row = await findRequest(input);
  if (!isRequester(row, actor))
    throw new AppError('CHANGE-NOT-REQUESTER', {
      en: 'Only the user who made a request can withdraw it.',
      zh: '只有申请人可以撤回申请。',
      remedy: { en: 'Reject the request instead.', zh: '请改为驳回该申请。' },
    });
  if (!(await closeRequest(row, { state: 'withdrawn', by: actor }))) throw notOpen();
}

/** Returns the commands and file differences of an open request, compared with the hosts now. Voids it if its plan has changed. */
export async function dryRunRequest(input: RequestRef, actor: Actor): Promise<PlanPreview> {
  const row = await findRequest(input);
  if (isSetting(payloadOf(row).intent))
    throw new AppError('NOT-FOUND', {
      en: 'This request changes a setting, so it has no plan.',
      zh: '该申请修改的是设置，没有执行计划。',
    });
  return previewOf(input.clusterId, (await voiding(row, actor, samePlan(row, actor))).plan);
}
