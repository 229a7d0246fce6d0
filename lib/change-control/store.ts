import 'server-only';
import { randomUUID } from 'node:crypto';
import type { RoleName } from '@/lib/core/access/roles';
import { AppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { whyRefused } from '@/lib/platform/audit/denied';
import { type Actor, scheduleActor } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import type { ChangeRequest } from '@/lib/platform/db/generated/client';
import { seal, unseal } from '@/lib/platform/secrets/seal';
import { type Kind, operations } from '@/lib/registry/kinds';
import { roleFor } from '@/lib/runs/guards';
import { MINUTE } from '@/lib/runs/steps';
import { json } from '@/lib/runs/store';
import { notOpen } from './errors';
import { recordEvent } from './events';
import { fingerprintOf } from './fingerprint';
import { type ExaminedIntent, type Intent, storedReview } from './intent';
import { onRequest } from './request-actor';
import { expiryBefore, identityOf } from './rights';
import type { RequestState, StoredReview } from './schemas';

/** How long a request without a start time waits for approval. Covers a weekend. */
const PENDING_MS = 72 * 60 * MINUTE;
/** How late a scheduled run may start. */
export const GRACE_MS = 15 * MINUTE;
const MAX_OPEN = 100;

export const openStates: RequestState[] = ['pending', 'scheduled'];

/** An administrator's permission to start during one freeze. */
export interface Override {
  by: Actor;
  reason: string;
  /** The end of that freeze. */
  until: number | null;
}

/** Returns what the audit log and the alert channels are told of a request's override. */
export const overrideDetails = (override: Override | null | undefined): object =>
  override ? { overridesFreeze: true, reason: override.reason } : {};

/** Encrypted as a whole: any input may hold a secret, and the fingerprint would let a short one be guessed. */
interface Payload<I = Intent> {
  intent: I;
  fingerprint: string;
}

const contextOf = (id: string) => `change-request:${id}:payload`;

/** Throws CHANGE-NOT-OPEN for a closed request, whose payload is deleted. */
export function payloadOf({ id, payloadSealed }: ChangeRequest): Payload {
  if (!payloadSealed) throw notOpen();
  return JSON.parse(unseal(payloadSealed, contextOf(id)));
}

export const partiesOf = (row: Pick<ChangeRequest, 'requester' | 'approver' | 'override'>) =>
  row as unknown as { requester: Actor; approver: Actor | null; override: Override | null };

export const reviewedOf = ({ reviewed }: ChangeRequest): StoredReview => reviewed as unknown as StoredReview;

/** Returns the role that both the requester and the approver of a run need. */
export const roleToRun = (row: ChangeRequest): RoleName =>
  reviewedOf(row).role ?? operations[row.operation as Kind]?.policy.role ?? 'operator';

interface NewRequest extends Omit<Payload, 'fingerprint'> {
  subject: ExaminedIntent;
  needsApproval: boolean;
  startAt: Date | undefined;
  override: Override | undefined;
  note: string;
  estimateMs: number;
}

/** Stores a run's request that waits for approval or for its start time, and returns its id. */
export function insertRequest(tx: Tx, request: NewRequest, actor: Actor): Promise<string> {
  const { intent, subject, estimateMs, ...terms } = request;
  const stored = {
    ...terms,
    clusterId: subject.clusterId,
    title: subject.plan.title,
    payload: { intent, fingerprint: fingerprintOf(subject) },
    review: { ...storedReview(intent, subject, estimateMs), role: roleFor(subject.plan) },
  };
  return storeRequest(tx, stored, actor);
}

interface StoredRequest {
  clusterId: string;
  title: Text;
  payload: Payload<{ kind: string; input: unknown }>;
  review: StoredReview;
  needsApproval: boolean;
  startAt?: Date | undefined;
  override?: Override | undefined;
  note: string;
}

/** Stores a request for a run or a setting, and returns its id. */
export async function storeRequest(tx: Tx, request: StoredRequest, actor: Actor): Promise<string> {
  const { clusterId, title, payload, review, needsApproval, startAt, override, note } = request;
  if ((await tx.changeRequest.count({ where: { clusterId, state: { in: openStates } } })) >= MAX_OPEN)
    throw new AppError('CHANGE-TOO-MANY', {
      en: 'This cluster already has 100 open change requests.',
      zh: '该集群已有 100 个未处理的申请。',
      remedy: {
        en: 'Withdraw or reject some of the open change requests before you submit another.',
        zh: '请先撤回或驳回部分申请。',
      },
    });
  const expiry = await expiryBefore(tx, actor, startAt);
  if (expiry) throw expiry;
  const id = randomUUID();
  await tx.changeRequest.create({
    data: {
      id,
      clusterId,
      operation: payload.intent.kind,
      title: json(title),
      state: needsApproval ? 'pending' : 'scheduled',
      payloadSealed: seal(JSON.stringify(payload), contextOf(id)),
      reviewed: json(review),
      note,
      requester: json(identityOf(actor)),
      ...(override && { override: json(override) }),
      startAt: startAt ?? null,
      expiresAt: new Date(startAt ? startAt.getTime() + GRACE_MS : Date.now() + PENDING_MS),
    },
  });
  const action = needsApproval ? 'change.request' : 'change.schedule';
  const details = {
    title,
    startAt,
    note,
    ...overrideDetails(override),
    impact: review.isSetting ? review.meaning : undefined,
    changes: review.changes,
  };
  await recordEvent(tx, actor, { action, clusterId, requestId: id, details });
  return id;
}

type Ending =
  | { state: 'rejected' | 'withdrawn'; by: Actor; comment?: string }
  | { state: 'expired' | 'void' | 'missed' | 'blocked'; error?: AppError; by?: Actor | undefined };

/** Closes an open request without a run. Returns false if its state has changed since `row` was read. */
export function closeRequest(row: ChangeRequest, ending: Ending, within?: Tx): Promise<boolean> {
  const { id, clusterId, title } = row;
  const { state, by, comment, error } = { by: undefined, comment: undefined, error: undefined, ...ending };
  const data = {
    state,
    endedAt: new Date(),
    payloadSealed: null,
    ...(by && !error && { closedBy: by.userName }),
    ...(comment && { comment }),
    ...(error && { error: json({ code: error.code, text: error.text, remedy: error.detail.remedy }) }),
  };
  const close = async (tx: Tx): Promise<boolean> => {
    const where = { id, state: { equals: row.state, in: openStates } };
    if ((await tx.changeRequest.updateMany({ where, data })).count === 0) return false;
    const details = { title, ...(error && whyRefused(error)) };
    const outcome = error ? 'failed' : 'ok';
    await recordEvent(tx, onRequest(row, by ?? scheduleActor, comment), {
      action: `change.${state}`,
      clusterId,
      requestId: id,
      outcome,
      details,
    });
    return true;
  };
  return within ? close(within) : db().$transaction(close);
}

/** Closes a request that cannot take effect. `by` is the user whose action showed that, if it was not the scheduler's. */
export const failRequest = (row: ChangeRequest, error: AppError, by?: Actor): Promise<boolean> =>
  closeRequest(row, { state: error.code === 'CHANGE-PLAN-CHANGED' ? 'void' : 'blocked', error, by });
