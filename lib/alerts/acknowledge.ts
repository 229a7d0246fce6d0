import 'server-only';
import { AppError } from '@/lib/core/errors';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { emitAlertsChange } from './events';
import { forgetHit } from './log-lines';

/**
 * Records who acknowledged an open alert. This also clears a log-line alert. Acknowledging again has no effect.
 * Throws NOT-FOUND if the alert is resolved.
 */
export async function acknowledgeAlert(id: string, actor: Actor): Promise<void> {
  const alert = await db().alert.findFirst({ where: { id, clearedAt: null } });
  if (!alert)
    throw new AppError('NOT-FOUND', { en: 'This alert is already resolved.', zh: '该告警已恢复。' });
  const done = await db().$transaction(async (tx) => {
    const { count } = await tx.alert.updateMany({
      where: { id, acknowledgedAt: null },
      data: { acknowledgedAt: new Date(), acknowledgedBy: actor.userName },
    });
    if (count === 0) return false;
    await writeAudit(tx, actor, {
      action: 'alert.acknowledge',
      ...about('alert', id, [alert.rule, alert.subject].filter(Boolean).join(' ')),
      details: { severity: alert.severity, raisedAt: alert.raisedAt.toISOString() },
    });
    return true;
  });
  if (done && alert.rule === 'log-line' && alert.clusterId) await forgetHit(alert.clusterId, alert.subject);
  if (done) emitAlertsChange();
}
