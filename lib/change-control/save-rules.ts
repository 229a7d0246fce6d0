import 'server-only';
import type { Actor } from '@/lib/audit/write';
import { db } from '@/lib/db/client';
import { recordEvent } from './events';
import { ChangeRules, type SaveRulesInput } from './policy-schema';
import { rulesOf } from './rules';
import { exceptionText, windowText } from './words';

const described = ({ approval, lockDirect, timeZone, windows, exceptions }: ChangeRules) => ({
  approval,
  lockDirect,
  zone: timeZone,
  windows: windows.map(windowText),
  exceptions: exceptions.map(exceptionText),
});

/** Replaces a cluster's change control settings. The caller checks the administrator role. */
export async function saveRules({ clusterId, ...given }: SaveRulesInput, actor: Actor): Promise<void> {
  const rules = ChangeRules.parse(given);
  await db().$transaction(async (tx) => {
    const before = await rulesOf(clusterId, tx);
    await tx.changePolicy.upsert({ where: { clusterId }, create: { clusterId, rules }, update: { rules } });
    const details = { ...described(rules), ...(before.saved && { before: described(before) }) };
    await recordEvent(tx, actor, { action: 'change.rules', clusterId, details });
  });
}
