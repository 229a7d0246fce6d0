import 'server-only';
import { isNotVisible } from '@/lib/core/access';
import { AppError, isAppError } from '@/lib/core/errors';
import { isTokenWaiting } from '@/lib/identity/tokens/authenticate';
import { auditDenied } from '@/lib/platform/audit/denied';
import { type Actor, about } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { type ChangeRequest, Prisma } from '@/lib/platform/db/generated/client';
import { refuseHeldRequest } from '@/lib/platform/settings/restore-hold';
import { previewOf } from '@/lib/runs/outline';
import type { PlanPreview } from '@/lib/runs/outline-view';
import { json } from '@/lib/runs/store';
import { badStartTime, frozen, notOpen, planChanged, rightsLost, selfApproval, selfOverride } from './errors';
import { recordEvent } from './events';
import { hasFingerprint } from './fingerprint';
import { dependenceOf } from './independence';
import { type ExaminedIntent, examineForCluster } from './intent';
import { addedOverride, requestOverride } from './override';
import { identityOf, withRole } from './rights';
import { rulesOf } from './rules';
import { startDue } from './scheduler';
import type { Approved, RequestRef, RequestSummary, Started, StartOptions } from './schemas';
import { applySetting } from './setting-requests';
import { isSetting } from './settings';
import { closeRequest, GRACE_MS, type Override, overrideDetails, partiesOf, payloadOf } from './store';
import { blockingFreeze, overrideAt, overrideOf, startTimeOf } from './timing';

const findRequest = ({ clusterId, id }: RequestRef) =>
  db().changeRequest.findFirstOrThrow({
    where: { id, clusterId },
    include: { cluster: { select: { name: true } } },
  });

type FoundRequest = Awaited<ReturnType<typeof findRequest>>;

/** Returns whether planning failed permanently. An object that is only hidden from the approver still exists. */
const isOutdated = (error: unknown) =>
  isAppError(error) && ['CHANGE-PLAN-CHANGED', 'NOT-FOUND'].includes(error.code) && !isNotVisible(error);

/** A token acts under its owner's id, so this also covers the requester's tokens. */
const isRequester = (row: ChangeRequest, actor: Actor) => partiesOf(row).requester.userId === actor.userId;

/** Plans the request again. If the plan has changed, voids the request and throws CHANGE-PLAN-CHANGED. */
async function samePlan(row: ChangeRequest, actor: Actor): Promise<ExaminedIntent> {
  const { intent, fingerprint } = payloadOf(row);
  try {
    const subject = await examineForCluster(intent, actor);
    if (hasFingerprint(subject, fingerprint)) return subject;
  } catch (thrown) {
    if (!isOutdated(thrown)) throw thrown;
  }
  const error = planChanged();
  await closeRequest(row, { state: 'void', error });
  throw error;
}

/** Returns why the actor is not a second person for the request, or for the override that an approver added to it. */
async function objectionTo(
  row: ChangeRequest,
  actor: Actor,
  added?: Override,
): Promise<AppError | undefined> {
  if (!actor.userId) return selfApproval();
  if (added?.by.userId === actor.userId) return selfOverride();
  const dependence = added && (await dependenceOf(row.clusterId, added.by, actor));
  if (isRequester(row, actor)) return added ? dependence : selfApproval();
  return dependence ?? dependenceOf(row.clusterId, partiesOf(row).requester, actor);
}

/** Throws unless the actor is a second person. */
async function requireSecondUser(row: FoundRequest, actor: Actor, added?: Override): Promise<void> {
  const { id, clusterId, title } = row;
  const error = await objectionTo(row, actor, added);
  if (!error) return;
  await auditDenied(actor, {
    action: 'change.approve',
    ...about('cluster', clusterId, row.cluster.name),
    details: { title, requestId: id, code: error.code },
  });
  throw error;
}

/** Closes the request and throws if its requester could no longer start the run. */
async function requireRequester(row: ChangeRequest): Promise<void> {
  const { requester } = partiesOf(row);
  if (await withRole(requester, row.clusterId, 'operator')) return;
  // The scheduler waits for a token that may work again.
  if (requester.token && (await isTokenWaiting(requester.token.id))) return;
  const error = rightsLost(requester.userName);
  await closeRequest(row, { state: 'blocked', error });
  throw error;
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
  if (row.state !== 'pending' || row.expiresAt <= new Date()) throw notOpen();
  await refuseHeldRequest(id);
  const rules = await rulesOf(clusterId);
  const added = addedOverride(row, rules, input.startAt ? new Date(input.startAt) : undefined);
  await requireSecondUser(row, actor, added);
  const intent: { kind: string } = payloadOf(row).intent;
  if (isSetting(intent)) {
    if (input.startAt)
      throw badStartTime({
        en: 'A setting takes effect as soon as it is approved, so it cannot have a start time.',
        zh: '设置在批准后立即生效，不能指定开始时间。',
      });
    await applySetting(row, intent, actor, input.note);
    return { state: 'applied', requestId: id };
  }
  await requireRequester(row);
  const later = approvedTime(row, input.startAt);
  const subject = await samePlan(row, actor);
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
  const approver = added && isRequester(row, actor) ? added.by : actor;
  await db().$transaction(async (tx) => {
    const { count } = await tx.changeRequest.updateMany({
      where: { id, state: 'pending', expiresAt: { gt: new Date() } },
      data: {
        state: 'scheduled',
        approver: json(identityOf(approver)),
        approvedAt: new Date(),
        comment: input.note || row.comment,
        override: override ? json(override) : Prisma.DbNull,
        startAt,
        expiresAt: new Date(startAt.getTime() + GRACE_MS),
      },
    });
    if (count === 0) throw notOpen();
    const requester = partiesOf(row).requester.userName;
    const details = { title, requester, startAt, note: input.note, ...overrideDetails(override) };
    await recordEvent(tx, actor, { action: 'change.approve', clusterId, requestId: id, details });
  });
  if (!later) await startDue(await findRequest(input));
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

/** Returns the commands and file differences of an open request, compared with the hosts now. Throws as `samePlan`. */
export async function dryRunRequest(input: RequestRef, actor: Actor): Promise<PlanPreview> {
  const row = await findRequest(input);
  if (isSetting(payloadOf(row).intent))
    throw new AppError('NOT-FOUND', {
      en: 'This request changes a setting, so it has no plan.',
      zh: '该申请修改的是设置，没有执行计划。',
    });
  return previewOf(input.clusterId, (await samePlan(row, actor)).plan);
}
