import 'server-only';
import { AppError, isAppError } from '@/lib/core/errors';
import { publicError } from '@/lib/core/http/http';
import { sha256 } from '@/lib/core/sha256';
import type { Actor } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import type { ChangeRequest } from '@/lib/platform/db/generated/client';
import { json } from '@/lib/runs/store';
import { notOpen, planChanged, rightsLost } from './errors';
import { recordEvent } from './events';
import { parametersOf } from './intent';
import { identityOf, withRole } from './rights';
import { rulesOf } from './rules';
import { examineSetting, type SettingChange, type SettingIntent } from './settings';
import { closeRequest, partiesOf, payloadOf, storeRequest } from './store';
import { requestPath } from './words';

const fingerprintOf = ({ current }: SettingChange) => sha256(JSON.stringify(current));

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
      payload: { intent, fingerprint: fingerprintOf(change) },
      review: {
        findings: [],
        stages: [],
        diffs: [],
        meaning: change.weakens,
        parameters: parametersOf(change.values ?? {}),
        disruptive: false,
        estimateMs: 0,
        isSetting: true,
      },
      needsApproval: true,
      note: change.note ?? '',
    };
    return storeRequest(tx, request, actor);
  });
  if (requestId) throw requested(requestId);
}

/** Throws CHANGE-PLAN-CHANGED if the setting has changed since the request, or is gone. */
async function sameChange(tx: Tx, row: ChangeRequest, intent: SettingIntent): Promise<SettingChange> {
  const change = await examineSetting(tx, intent).catch((error: unknown) => {
    throw publicError(error).code === 'NOT-FOUND' ? planChanged() : error;
  });
  if (fingerprintOf(change) !== payloadOf(row).fingerprint) throw planChanged();
  return change;
}

/** Applies a requested setting in its requester's name. Closes the request and throws if it can no longer be applied. */
export async function applySetting(
  row: ChangeRequest,
  intent: SettingIntent,
  approver: Actor,
  note = '',
): Promise<void> {
  const { id, clusterId, title } = row;
  const { requester } = partiesOf(row);
  try {
    const { role } = await sameChange(db(), row, intent);
    if (!(await withRole(requester, clusterId, role))) throw rightsLost(requester.userName);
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
      const details = { title, requester: requester.userName, note };
      await recordEvent(tx, approver, { action: 'change.approve', clusterId, requestId: id, details });
      await (await sameChange(tx, row, intent)).apply(requester);
    });
  } catch (error) {
    if (isAppError(error) && error.code === 'CHANGE-PLAN-CHANGED')
      await closeRequest(row, { state: 'void', error });
    if (isAppError(error) && error.code === 'CHANGE-RIGHTS-LOST')
      await closeRequest(row, { state: 'blocked', error });
    throw error;
  }
}
