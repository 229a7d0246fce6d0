import 'server-only';
import { clockHold } from '@/lib/inventory/hosts/clocks';
import { channelsFor } from '@/lib/platform/announcements/announce';
import { db, type Tx } from '@/lib/platform/db/client';
import type { Alert } from '@/lib/platform/db/generated/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { emitAlertsChange, nudgeDeliveries } from './events';
import { activeSilences, covers } from './silences';
import type { AlertEvent, AlertKind } from './types';

/** Alerts that occur within this time of each other are sent in one message. */
const gatherMs = 1500;

/** Returns the open alerts of every cluster, for a process that has just started. */
export async function openAlertKeys(): Promise<{ clusterId: string; kind: AlertKind; subject: string }[]> {
  const rows = await db().alert.findMany({
    where: { clearedAt: null },
    select: { clusterId: true, rule: true, subject: true },
  });
  return rows.flatMap(({ clusterId, rule, subject }) =>
    clusterId ? [{ clusterId, kind: rule as AlertKind, subject }] : [],
  );
}

type Raise = Extract<AlertEvent, { type: 'raise' }>;

async function raise(tx: Tx, clusterId: string | null, event: Raise, at: Date): Promise<void> {
  const { kind, subject, severity, seen } = event;
  const location = { clusterId, rule: kind, subject };
  if (await tx.alert.findFirst({ where: { ...location, clearedAt: null }, select: { id: true } })) return;
  const message = { ...event.message };
  const withheld = (await activeSilences(tx, at)).some((silence) => covers(silence, location));
  const alert = await tx.alert.create({
    data: { ...location, severity, message, seen, withheld, raisedAt: at },
  });
  if (!withheld) await queueRaised(tx, alert, at);
}

async function queueRaised(tx: Tx, alert: Alert, at: Date): Promise<void> {
  // A channel could only receive the news of its own failure once that is over.
  const failing =
    alert.rule === 'channel-failing'
      ? await tx.alertChannel.findUnique({ where: { name: alert.subject }, select: { id: true } })
      : null;
  const channelIds = (await channelsFor(tx, alert)).filter((id) => id !== failing?.id);
  const nextAt = new Date(at.getTime() + gatherMs);
  await tx.alertDelivery.createMany({
    data: channelIds.map((channelId) => ({ alertId: alert.id, channelId, event: 'raised', nextAt })),
  });
}

type Change = Extract<AlertEvent, { type: 'change' }>;

/** An acknowledgement covers only what the alert said at the time. */
async function change(tx: Tx, clusterId: string | null, event: Change, at: Date): Promise<void> {
  const location = { clusterId, rule: event.kind, subject: event.subject };
  const alert = await tx.alert.findFirst({ where: { ...location, clearedAt: null } });
  if (!alert || (alert.message as { en: string }).en === event.message.en) return;
  const where = { id: alert.id };
  await tx.alert.update({ where, data: { message: { ...event.message }, seen: event.seen } });
  if (!event.isWorse) return;
  const withheld = (await activeSilences(tx, at)).some((silence) => covers(silence, location));
  await tx.alert.update({ where, data: { acknowledgedAt: null, acknowledgedBy: null, withheld } });
  if (!withheld) await queueRaised(tx, alert, at);
}

const waiting = { clearedAt: null, withheld: true } as const;
const withheldAlerts = sharedValue('withheld-alerts', () =>
  db().alert.findMany({ where: waiting, orderBy: { raisedAt: 'asc' } }),
);

/** Queues the open alerts that a silence withheld and that no silence covers any longer. */
export async function releaseWithheld(now: Date): Promise<void> {
  const alerts = await withheldAlerts();
  if (alerts.length === 0) return;
  const silences = await activeSilences(db(), now);
  const released = alerts.filter((alert) => !silences.some((silence) => covers(silence, alert)));
  if (released.length === 0) return;
  await db().$transaction(async (tx) => {
    for (const alert of released) {
      const where = { id: alert.id, ...waiting };
      const { count } = await tx.alert.updateMany({ where, data: { withheld: false } });
      if (count > 0) await queueRaised(tx, alert, now);
    }
  });
  nudgeDeliveries(gatherMs);
}

/** Clears an alert and notifies the channels that received it or have it queued. */
async function clear(
  tx: Tx,
  clusterId: string | null,
  kind: AlertKind,
  subject: string,
  at: Date,
): Promise<void> {
  const told = [
    { event: 'raised', givenUpAt: null },
    { event: 'repeat', deliveredAt: { not: null } },
  ];
  const open = await tx.alert.findMany({
    where: { clusterId, rule: kind, subject, clearedAt: null },
    include: { deliveries: { where: { OR: told, channel: { enabled: true } } } },
  });
  for (const { id, deliveries } of open) {
    await tx.alert.update({ where: { id }, data: { clearedAt: at } });
    const channelIds = [...new Set(deliveries.map(({ channelId }) => channelId))];
    const nextAt = new Date(at.getTime() + gatherMs);
    await tx.alertDelivery.createMany({
      data: channelIds.map((channelId) => ({ alertId: id, channelId, event: 'cleared', nextAt })),
    });
  }
}

/** Atomically stores an evaluation's events and the resulting messages. At most one alert is open per cluster, rule and subject. Alerts about Deck itself have no cluster. */
export async function storeEvents(clusterId: string | null, events: AlertEvent[], at: Date): Promise<void> {
  if (events.length === 0) return;
  await db().$transaction(async (tx) => {
    for (const event of events) {
      if (event.type === 'raise') await raise(tx, clusterId, event, at);
      else if (event.type === 'change') await change(tx, clusterId, event, at);
      else await clear(tx, clusterId, event.kind, event.subject, at);
    }
  });
  emitAlertsChange();
  nudgeDeliveries(gatherMs);
}

const keptDays = 365;
const keptRepeatsMs = 8 * 86_400_000;

/** Removes alerts, silences and announcements that ended over a year ago. */
export async function pruneAlerts(now: Date): Promise<void> {
  if (await clockHold()) return;
  const clearedAt = { lt: new Date(now.getTime() - keptDays * 86_400_000) };
  await db().alert.deleteMany({ where: { clearedAt } });
  // An ignored alert adds hundreds of rows a day. A channel's health counts only the last week's.
  const nextAt = { lt: new Date(now.getTime() - keptRepeatsMs) };
  await db().alertDelivery.deleteMany({ where: { event: 'repeat', nextAt } });
  await db().alertSilence.deleteMany({ where: { endsAt: clearedAt } });
  await db().announcement.deleteMany({ where: { createdAt: clearedAt } });
}
