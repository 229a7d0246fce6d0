import 'server-only';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { recordEvent } from './events';
import { rulesOf } from './rules';

/**
 * Turns second approval off without a second user, and keeps the other rules. Only a command on Deck's own host may
 * call it. Returns false if approval was off already.
 */
export function forceApprovalOff(clusterId: string, reason: string, actor: Actor): Promise<boolean> {
  return db().$transaction(async (tx) => {
    const { saved: _saved, unlockedUntil: _until, ...rules } = await rulesOf(clusterId, tx);
    if (!rules.approval) return false;
    await tx.changePolicy.update({ where: { clusterId }, data: { rules: { ...rules, approval: false } } });
    await recordEvent(tx, actor, { action: 'change.emergency', clusterId, details: { reason } });
    return true;
  });
}
