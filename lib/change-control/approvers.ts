// Who may approve a request. The approval, its button and the notice that a request waits all ask `objectionTo`.
import 'server-only';
import { can, fullAccess, roleOn, roleTooLow } from '@/lib/core/access/access';
import { type AppError, isAppError } from '@/lib/core/errors/errors';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { ChangeRequest } from '@/lib/platform/db/generated/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { refuseHeldRequest } from '@/lib/platform/settings/restore-hold';
import { freezesFrom } from './calendar';
import { notOpen, selfApproval, selfOverride } from './errors';
import { dependenceOf } from './independence';
import { reachedInput } from './intent';
import { addedOverride } from './override';
import { rulesOf } from './rules';
import type { ApproverControl, RequestRef } from './schemas';
import { type Override, partiesOf, payloadOf, reviewedOf, roleToRun } from './store';

/** A token acts under its owner's id, so this also covers the requester's tokens. */
export const isRequester = (row: ChangeRequest, actor: Actor): boolean =>
  partiesOf(row).requester.userId === actor.userId;

/** Returns why the actor is not a second person for the request, or for the override that an approver added to it. */
async function notSecond(row: ChangeRequest, actor: Actor, added?: Override): Promise<AppError | undefined> {
  if (!actor.userId) return selfApproval();
  if (added?.by.userId === actor.userId) return selfOverride();
  const dependence = added && (await dependenceOf(row.clusterId, added.by, actor));
  if (isRequester(row, actor)) return added ? dependence : selfApproval();
  return dependence ?? dependenceOf(row.clusterId, partiesOf(row).requester, actor);
}

/** Returns why an operator cannot approve a request. `added` is the override that an approver has added, if it applies. */
export async function objectionTo(
  row: ChangeRequest,
  actor: Actor,
  added?: Override,
): Promise<AppError | undefined> {
  if (row.state !== 'pending' || row.expiresAt <= new Date()) return notOpen();
  try {
    await refuseHeldRequest(row.id);
    const dependence = await notSecond(row, actor, added);
    if (dependence) return dependence;
    const role = roleToRun(row);
    if (role === 'administrator' && actor.role !== role) return roleTooLow(role, actor.role);
    if (reviewedOf(row).isSetting) return undefined;
    const { kind, input } = payloadOf(row).intent;
    if (kind !== 'resume') await reachedInput(kind, input, actor);
    return undefined;
  } catch (error) {
    if (isAppError(error)) return error;
    throw error;
  }
}

/** Returns what a user may decide, and the freezes to plan around. Leaves out one that another user has overridden. */
export async function approverControl(
  { clusterId, id }: RequestRef,
  actor: Actor,
): Promise<ApproverControl & { objection: AppError | undefined }> {
  const row = await db().changeRequest.findFirstOrThrow({ where: { id, clusterId } });
  const { disruptive, estimateMs } = reviewedOf(row);
  const rules = await rulesOf(clusterId);
  const added = row.state === 'pending' ? addedOverride(row, rules) : undefined;
  // The administrator who added an override can still approve for a time after that freeze.
  const isOverrider = added?.by.userId === actor.userId;
  const objection = await objectionTo(row, actor, isOverrider ? undefined : added);
  const all = disruptive ? freezesFrom(rules, Date.now()) : [];
  return {
    approval: false,
    freezes: all.filter(({ to }) => isOverrider || to !== partiesOf(row).override?.until),
    estimateMs,
    mayOverride: actor.role === 'administrator' && !isOverrider,
    overrideWaits: rules.approval,
    overriderId: added?.by.userId,
    objection,
  };
}

/** Every page asks, and there are usually none. */
const pendingRequests = sharedValue('pending-requests', () =>
  db().changeRequest.findMany({ where: { state: 'pending' }, orderBy: { createdAt: 'asc' } }),
);

/** Returns the ids of the requests that the actor can approve now, oldest first. */
export async function awaitingApproval(actor: Actor): Promise<string[]> {
  const { access = fullAccess } = actor;
  const ids: string[] = [];
  for (const row of await pendingRequests()) {
    if (!can(access, 'operator', row.clusterId)) continue;
    const added = partiesOf(row).override ? addedOverride(row, await rulesOf(row.clusterId)) : undefined;
    if (!(await objectionTo(row, { ...actor, role: roleOn(access, row.clusterId) }, added))) ids.push(row.id);
  }
  return ids;
}
