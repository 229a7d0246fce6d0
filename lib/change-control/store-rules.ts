import 'server-only';
import { differences } from '@/lib/core/changes/differences';
import type { Actor } from '@/lib/platform/audit/write';
import type { Tx } from '@/lib/platform/db/client';
import { recordEvent } from './events';
import type { ChangeRules, UnlockInput } from './policy-schema';
import { rulesOf } from './rules';
import { overrideDetails, partiesOf, reviewedOf } from './store';
import { savedRules } from './words';

// Writes that change control has already allowed. Users' changes come through `changeSetting`.

const UNLOCK_MS = 3_600_000;

/** Sends the runs that were scheduled without approval to the approvers. They keep their start time. */
async function requestScheduled(tx: Tx, clusterId: string): Promise<void> {
  const rows = await tx.changeRequest.findMany({
    where: { clusterId, state: 'scheduled' },
    orderBy: { createdAt: 'asc' },
  });
  for (const row of rows) {
    const { id, title, startAt, note } = row;
    const { requester, approver, override } = partiesOf(row);
    if (approver || reviewedOf(row).isRoutine) continue;
    await tx.changeRequest.update({ where: { id }, data: { state: 'pending' } });
    const details = { title, startAt, note, ...overrideDetails(override) };
    await recordEvent(tx, requester, { action: 'change.request', clusterId, requestId: id, details });
  }
}

export async function storeRules(tx: Tx, clusterId: string, rules: ChangeRules, actor: Actor): Promise<void> {
  const before = await rulesOf(clusterId, tx);
  const startsApproval = rules.approval && !before.approval;
  // No second user agreed to an earlier unlock.
  const update = { rules, ...(startsApproval && { unlockedUntil: null }) };
  await tx.changePolicy.upsert({ where: { clusterId }, create: { clusterId, rules }, update });
  const details = { changes: differences(savedRules(before), savedRules(rules)) };
  await recordEvent(tx, actor, { action: 'change.rules', clusterId, details });
  if (startsApproval) await requestScheduled(tx, clusterId);
}

export async function storeUnlock(tx: Tx, { clusterId, reason }: UnlockInput, actor: Actor): Promise<void> {
  const until = reason ? new Date(Date.now() + UNLOCK_MS) : null;
  await tx.changePolicy.update({ where: { clusterId }, data: { unlockedUntil: until } });
  const action = reason ? 'change.unlock' : 'change.lock';
  await recordEvent(tx, actor, { action, clusterId, details: { reason, until } });
}
