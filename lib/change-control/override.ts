import 'server-only';
import type { Text } from '@/lib/core/text';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { ChangeRequest } from '@/lib/platform/db/generated/client';
import { json } from '@/lib/runs/store';
import { notOpen } from './errors';
import { recordEvent } from './events';
import type { ChangeRules } from './policy-schema';
import { onRequest } from './request-actor';
import { GRACE_MS, type Override, overrideDetails, partiesOf } from './store';
import { overrideAt } from './timing';

/**
 * Returns the override that an approver added to a request, if it applies at that moment. That administrator has
 * approved the run, so the requester may be the second user for the override.
 */
export function addedOverride(row: ChangeRequest, rules: ChangeRules, at?: Date): Override | undefined {
  const { requester, override } = partiesOf(row);
  return rules.approval && override?.by.userId !== requester.userId ? overrideAt(override, at) : undefined;
}

/** Names an added override in the audit log, where neither user may seem to approve their own request. */
export function overrideTitle({ title }: ChangeRequest): Text {
  const { en, zh } = title as unknown as Text;
  return { en: `Override the freeze: ${en}`, zh: `在冻结期内强制执行：${zh}` };
}

/** Adds an approver's override to a request, which then waits for a second user. Throws CHANGE-NOT-OPEN. */
export async function requestOverride(
  row: ChangeRequest,
  { override, startAt, note }: { override: Override; startAt: Date | undefined; note: string | undefined },
  actor: Actor,
): Promise<void> {
  const { id, clusterId } = row;
  await db().$transaction(async (tx) => {
    const { count } = await tx.changeRequest.updateMany({
      where: { id, state: 'pending', expiresAt: { gt: new Date() } },
      data: {
        override: json(override),
        comment: note ?? '',
        ...(startAt && { startAt, expiresAt: new Date(startAt.getTime() + GRACE_MS) }),
      },
    });
    if (count === 0) throw notOpen();
    const details = { title: overrideTitle(row), startAt, ...overrideDetails(override) };
    const overrider = onRequest(row, actor, note);
    await recordEvent(tx, overrider, { action: 'change.request', clusterId, requestId: id, details });
  });
}
