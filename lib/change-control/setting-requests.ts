import 'server-only';
import { differences } from '@/lib/core/changes/differences';
import { AppError } from '@/lib/core/errors/errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import { publicError } from '@/lib/core/http/http';
import type { Actor } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import type { ChangeRequest } from '@/lib/platform/db/generated/client';
import { json } from '@/lib/runs/store';
import { notOpen, planChanged } from './errors';
import { recordEvent } from './events';
import { parametersOf } from './intent';
import { onRequest } from './request-actor';
import { identityOf } from './rights';
import { rulesOf } from './rules';
import type { StoredReview } from './schemas';
import { examineSetting, type SettingChange, type SettingIntent } from './settings';
import { partiesOf, payloadOf, storeRequest } from './store';
import { requestPath } from './words';

const fingerprintOf = (value: unknown): string => sha256(JSON.stringify(value));

/** Returns all that the approver of a setting needs to see. */
export const settingReview = ({ weakens, values = {}, shown }: SettingChange): StoredReview => ({
  findings: [],
  stages: [],
  diffs: [],
  meaning: weakens,
  parameters: parametersOf(values),
  changes: differences(shown?.before, shown?.after),
  disruptive: false,
  estimateMs: 0,
  isSetting: true,
});

const requested = (requestId: string) =>
  new AppError('CHANGE-REQUESTED', {
    en: 'This change weakens the protection of the cluster, so Deck has sent it to a second user for approval. It is not in effect yet.',
    zh: '该修改会削弱对集群的保护，已提交给另一位用户审批，目前尚未生效。',
    seen: requestPath(requestId),
    requestId,
    remedy: {
      en: 'Ask another operator of this cluster to approve the request.',
      zh: '请联系该集群的其他操作员审批。',
    },
  });

/**
 * Changes a setting that protects a cluster. If that weakens it and the cluster needs approval, it stores a request
 * instead and throws CHANGE-REQUESTED, so that no caller can take the change for done. The caller checks the role.
 */
export async function changeSetting(intent: SettingIntent, actor: Actor): Promise<void> {
  const { clusterId } = intent.input;
  const requestId = await db().$transaction(async (tx) => {
    const change = await examineSetting(tx, intent);
    if (change.forbidden && actor.role !== change.role) throw change.forbidden;
    if (change.weakens.length === 0 || !(await rulesOf(clusterId, tx)).approval) {
      await change.apply(actor);
      return undefined;
    }
    const request = {
      clusterId,
      title: change.title,
      payload: { intent, fingerprint: fingerprintOf(change.exactly ?? change.current) },
      review: settingReview(change),
      needsApproval: true,
      note: [change.note, actor.note].filter(Boolean).join('\n'),
    };
    return storeRequest(tx, request, actor);
  });
  if (requestId) throw requested(requestId);
}

/** Throws CHANGE-PLAN-CHANGED if the setting has changed since the request, or is gone. */
export async function sameChange(tx: Tx, row: ChangeRequest, intent: SettingIntent): Promise<SettingChange> {
  const change = await examineSetting(tx, intent).catch((error: unknown) => {
    throw publicError(error).code === 'NOT-FOUND' ? planChanged() : error;
  });
  const { current, exactly = current } = change;
  if (![exactly, current].map(fingerprintOf).includes(payloadOf(row).fingerprint)) throw planChanged();
  return change;
}

/** Applies a requested setting in its requester's name. Throws CHANGE-PLAN-CHANGED, as `sameChange` does. */
export async function applySetting(
  row: ChangeRequest,
  intent: SettingIntent,
  approver: Actor,
  note = '',
): Promise<void> {
  const { id, clusterId, title } = row;
  const { requester } = partiesOf(row);
  await db().$transaction(async (tx) => {
    const now = new Date();
    const { count } = await tx.changeRequest.updateMany({
      where: { id, state: 'pending', expiresAt: { gt: now } },
      data: {
        state: 'applied',
        approver: json(identityOf(approver)),
        approvedAt: now,
        endedAt: now,
        comment: note,
        payloadSealed: null,
      },
    });
    if (count === 0) throw notOpen();
    const event = { action: 'change.approve', clusterId, requestId: id, details: { title } } as const;
    await recordEvent(tx, onRequest(row, approver, note), event);
    await (await sameChange(tx, row, intent)).apply(onRequest({ ...row, approver }, requester));
  });
}
