import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { Alert } from '@/lib/platform/db/generated/client';
import { emitAlertsChange } from '../events';
import { forgetHit } from '../observe/logs/log-lines';
import { leadFirst, rankOf } from './stored';

const resolved = (): AppError =>
  new AppError('NOT-FOUND', { en: 'This alert is already resolved.', zh: '该告警已恢复。' });

const openIn = (incidentId: string): Promise<Alert[]> =>
  db().alert.findMany({ where: { incidentId, clearedAt: null } });

/** The audit entry names the first alert. A log-line alert also clears. Acknowledging again has no effect. */
async function acknowledge(alerts: Alert[], incidentId: string | null, actor: Actor): Promise<void> {
  const [lead] = alerts;
  if (!lead) throw resolved();
  const data = { acknowledgedAt: new Date(), acknowledgedBy: actor.userName };
  const done = await db().$transaction(async (tx) => {
    const among = (ids: string[]) => ({ where: { id: { in: ids }, acknowledgedAt: null }, data });
    const own = await tx.alert.updateMany(among(alerts.map(({ id }) => id)));
    const whole = await tx.alertIncident.updateMany(among(incidentId ? [incidentId] : []));
    if (own.count + whole.count === 0) return false;
    await writeAudit(tx, actor, {
      action: 'alert.acknowledge',
      ...about('alert', lead.id, [lead.rule, lead.subject].filter(Boolean).join(' ')),
      details: {
        severity: lead.severity,
        raisedAt: lead.raisedAt.toISOString(),
        ...(incidentId && { incidentId }),
      },
    });
    return true;
  });
  if (!done) return;
  for (const { rule, clusterId, subject } of alerts)
    if (rule === 'log-line' && clusterId) await forgetHit(clusterId, subject);
  emitAlertsChange();
}

/** Acknowledges an incident with its open alerts. Throws NOT-FOUND if it has none. */
export async function acknowledgeIncident(id: string, actor: Actor): Promise<void> {
  await acknowledge(leadFirst(await openIn(id)), id, actor);
}

/** Acknowledges an alert, and its incident unless that has a more severe one. Throws NOT-FOUND if it is resolved. */
export async function acknowledgeAlert(id: string, actor: Actor): Promise<void> {
  const alert = await db().alert.findFirst({ where: { id, clearedAt: null } });
  if (!alert) throw resolved();
  const others = alert.incidentId ? await openIn(alert.incidentId) : [];
  const isWorst = others.every((other) => other.acknowledgedAt || rankOf(other) >= rankOf(alert));
  await acknowledge([alert], isWorst ? alert.incidentId : null, actor);
}
