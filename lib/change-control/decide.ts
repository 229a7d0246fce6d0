import 'server-only';
import { type Actor, about, writeAudit } from '@/lib/audit/write';
import { db } from '@/lib/db/client';
import type { ChangeRequest } from '@/lib/db/generated/client';
import { AppError } from '@/lib/errors';
import { previewOf } from '@/lib/runs/outline';
import type { PlanPreview } from '@/lib/runs/outline-view';
import { json } from '@/lib/runs/store';
import { badStartTime, frozen, notOpen, planChanged, selfApproval } from './errors';
import { recordEvent } from './events';
import { hasFingerprint } from './fingerprint';
import { identityOf } from './rights';
import { rulesOf } from './rules';
import { startDue } from './scheduler';
import type { RequestRef, Started, StartOptions } from './schemas';
import { closeRequest, GRACE_MS, partiesOf, payloadOf } from './store';
import { examineIntent, type Subject } from './subject';
import { blockingFreeze, overrideAt, overrideOf, startTimeOf } from './timing';

const findRequest = ({ clusterId, id }: RequestRef) =>
  db().changeRequest.findFirstOrThrow({
    where: { id, clusterId },
    include: { cluster: { select: { name: true } } },
  });

/** A token acts under its owner's id, so this also covers the requester's tokens. */
const isRequester = (row: ChangeRequest, actor: Actor) => partiesOf(row).requester.userId === actor.userId;

/** Plans the request again. If the plan has changed, voids the request and throws CHANGE-PLAN-CHANGED. */
async function samePlan(row: ChangeRequest, actor: Actor): Promise<Subject> {
  const { intent, fingerprint } = payloadOf(row);
  const subject = await examineIntent(intent, actor);
  if (hasFingerprint(subject, fingerprint)) return subject;
  const error = planChanged();
  await closeRequest(row, { state: 'void', error });
  throw error;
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

/** Approves a request. Its run starts at `startAt`, else at the requested time, else now. The caller checks the operator role. */
export async function approveRequest(input: RequestRef & StartOptions, actor: Actor): Promise<Started> {
  const row = await findRequest(input);
  const { id, clusterId, title } = row;
  if (row.state !== 'pending' || row.expiresAt <= new Date()) throw notOpen();
  if (!actor.userId || isRequester(row, actor)) {
    const error = selfApproval();
    const refused = { outcome: 'refused', details: { title, requestId: id, code: error.code } } as const;
    await writeAudit(db(), actor, {
      action: 'change.approve',
      ...about('cluster', clusterId, row.cluster.name),
      ...refused,
    });
    throw error;
  }
  const later = approvedTime(row, input.startAt);
  const { plan } = await samePlan(row, actor);
  const rules = await rulesOf(clusterId);
  const startAt = later ?? new Date();
  const freeze = blockingFreeze(rules, plan, startAt);
  const override = await overrideOf(clusterId, freeze, input.overrideReason, actor);
  if (freeze && !override && !overrideAt(partiesOf(row).override, startAt))
    throw frozen(freeze, rules.timeZone);
  await db().$transaction(async (tx) => {
    const { count } = await tx.changeRequest.updateMany({
      where: { id, state: 'pending', expiresAt: { gt: new Date() } },
      data: {
        state: 'scheduled',
        approver: json(identityOf(actor)),
        approvedAt: new Date(),
        comment: input.note ?? '',
        ...(override && { override: json(override) }),
        startAt,
        expiresAt: new Date(startAt.getTime() + GRACE_MS),
      },
    });
    if (count === 0) throw notOpen();
    const requester = partiesOf(row).requester.userName;
    const details = { title, requester, startAt, note: input.note, reason: override?.reason };
    await recordEvent(tx, actor, { action: 'change.approve', clusterId, requestId: id, details });
  });
  if (!later) await startDue(await findRequest(input));
  const { runId } = await findRequest(input);
  return runId ? { state: 'started', runId } : { state: 'waiting', requestId: id };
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
  return previewOf(input.clusterId, (await samePlan(await findRequest(input), actor)).plan);
}
