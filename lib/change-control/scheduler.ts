import 'server-only';
import type { RoleName } from '@/lib/core/access/roles';
import { AppError, isAppError, isDatabaseCode, toAppError } from '@/lib/core/errors/errors';
import { tokensOf, unapproved } from '@/lib/core/findings/consent';
import { logger } from '@/lib/core/logger';
import { noteFault } from '@/lib/core/scheduler/faults';
import { singleton } from '@/lib/core/singleton';
import { factsChanged } from '@/lib/operations/review/refusal';
import type { Actor } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import type { ChangeRequest } from '@/lib/platform/db/generated/client';
import { isHeld } from '@/lib/platform/settings/restore-hold';
import { roleFor } from '@/lib/runs/guards';
import { blockingRuns } from '@/lib/runs/transitions';
import { missed, notOpen, planChanged, rightsLost } from './errors';
import { recordEvent } from './events';
import { hasFingerprint } from './fingerprint';
import { holdOf } from './hold';
import { type ExaminedIntent, examineIntent, type Intent } from './intent';
import { lapseOf } from './lapse';
import { onRequest } from './request-actor';
import { withRole } from './rights';
import { closeRequest, failRequest, openStates, partiesOf, payloadOf, reviewedOf } from './store';
import { overrideAt } from './timing';

/** Clusters for which this process is starting a request. This only saves work: `claim` makes a request start once. */
const starting = () => singleton('change-requests-starting', () => new Set<string>());

async function requireRights(actor: Actor, clusterId: string, needed: RoleName): Promise<Actor> {
  const current = await withRole(actor, clusterId, needed);
  if (!current) throw rightsLost(actor.userName);
  return current;
}

/** Uses up the request in the transaction that queues its run. */
async function claim(tx: Tx, row: ChangeRequest, runId: string): Promise<void> {
  const { id, clusterId, title } = row;
  const data = { state: 'started', runId, endedAt: new Date(), payloadSealed: null };
  const { count } = await tx.changeRequest.updateMany({ where: { id, state: 'scheduled' }, data });
  if (count === 0) throw notOpen();
  await recordEvent(tx, onRequest(row, partiesOf(row).requester), {
    action: 'change.started',
    outcome: 'begun',
    clusterId,
    requestId: id,
    details: { runId, title },
  });
}

/** No one is there to try again, and one slow response, as when Deck has just started, would cost the whole window. */
async function examineTwice(intent: Intent, actor: Actor): Promise<ExaminedIntent> {
  const first = await examineIntent(intent, actor).catch(() => undefined);
  return first?.review.findings.every(({ severity }) => severity !== 'error')
    ? first
    : examineIntent(intent, actor);
}

/** Repeats every check, then queues the run. */
async function startRequest(row: ChangeRequest): Promise<void> {
  const { requester, approver, ...parties } = partiesOf(row);
  const override = overrideAt(parties.override);
  const lapse = await lapseOf(row);
  if (lapse) throw lapse;
  const actor = onRequest(row, await requireRights(requester, row.clusterId, 'operator'));
  const { intent, fingerprint } = payloadOf(row);
  const subject = await examineTwice(intent, actor);
  const role = roleFor(subject.plan);
  if (approver && role) await requireRights(approver, row.clusterId, role);
  if (!hasFingerprint(subject, fingerprint)) throw planChanged();
  const { findings, word } = subject.review;
  const [unseen] = unapproved(findings, reviewedOf(row).findings);
  if (unseen) throw factsChanged(unseen);
  // The requester may have lost the role that a question needs.
  await subject.requireConsent({ accepted: tokensOf(findings), word }, actor);
  await subject.start(actor, { approved: approver !== null, override }, (tx, runId) => claim(tx, row, runId));
}

async function isBusy(clusterId: string): Promise<boolean> {
  return (await db().run.count({ where: { clusterId, ...blockingRuns } })) > 0;
}

const missedOnHold = (): AppError =>
  new AppError('CHANGE-MISSED-ON-HOLD', {
    en: 'The run did not start within 15 minutes of its scheduled time. The request was on hold after a restore of Deck, or its API token was on hold or paused.',
    zh: '任务未能在预定时间后的 15 分钟内开始：该申请在 Deck 恢复后处于挂起状态，或其 API 令牌已挂起或暂停。',
    remedy: {
      en: 'If the change is still needed, start the operation again.',
      zh: '如仍需要该变更，请重新发起操作。',
    },
  });

/**
 * Starts a request that is due, or closes it with the reason why it cannot start. It keeps waiting while it is on hold
 * or its cluster is busy. `approver` has just approved it for now.
 */
export async function startDue(row: ChangeRequest, approver?: Actor): Promise<void> {
  const { clusterId } = row;
  if (starting().has(clusterId)) return;
  starting().add(clusterId);
  try {
    const onHold = await holdOf(row);
    if (row.expiresAt.getTime() <= Date.now())
      await closeRequest(
        row,
        row.state === 'pending'
          ? { state: 'expired' }
          : { state: 'missed', error: onHold ? missedOnHold() : missed() },
      );
    else if (!onHold && !(await isBusy(clusterId))) await startRequest(row);
  } catch (thrown) {
    const error = toAppError(thrown);
    if (!isAppError(thrown))
      logger().error({ err: thrown, code: error.code }, 'a scheduled run could not start');
    if (error.code === 'RUN-ACTIVE' || isDatabaseCode(error.code)) return;
    await failRequest(row, error, approver);
  } finally {
    starting().delete(clusterId);
  }
}

async function closeIfLapsed(row: ChangeRequest): Promise<void> {
  // After a restore of Deck, the records may be out of date.
  const lapse = !(await isHeld('request', row.id)) && (await lapseOf(row));
  if (lapse) await failRequest(row, lapse);
}

/** Starts the requests that are due, and closes those that can no longer start. Clusters do not wait for each other. */
export async function processRequests(): Promise<void> {
  const now = new Date();
  const open = await db().changeRequest.findMany({
    where: { state: { in: openStates } },
    orderBy: [{ expiresAt: 'asc' }, { createdAt: 'asc' }],
  });
  const isDue = ({ state, startAt, expiresAt }: ChangeRequest): boolean =>
    expiresAt <= now || (state === 'scheduled' && startAt !== null && startAt <= now);
  await Promise.all(
    [...new Set(open.map(({ clusterId }) => clusterId))].map(async (clusterId) => {
      for (const row of open.filter((each) => each.clusterId === clusterId))
        await (isDue(row) ? startDue(row) : closeIfLapsed(row).catch(noteFault));
    }),
  );
}
