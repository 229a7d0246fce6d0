// A channel's alerts and announcements are stored in two tables, but form one queue.
import 'server-only';
import { namedCluster } from '@/lib/core/names/cluster-environment';
import type { Text } from '@/lib/core/text';
import type { AnnouncedEvent } from '@/lib/platform/announcements/announce';
import { announce } from '@/lib/platform/db/changes/announce';
import { db } from '@/lib/platform/db/client';
import type { Alert, AlertIncident } from '@/lib/platform/db/generated/client';
import type { AlertKind } from '../checks/list';
import { nudgeDeliveries } from '../events';
import { harmsClients } from '../incidents/course';
import { courseOf } from '../incidents/stored';
import type { Severity } from '../severity';
import type { NoticeItem } from './compose';

export const pending = { deliveredAt: null, givenUpAt: null } as const;

export type Queued = {
  id: string;
  /** When the event happened, in ms. */
  at: number;
  /** Events with the same key never overtake each other. */
  key: string;
  attempts: number;
  nextAt: Date;
  /** Clients are, or may be, still affected by its incident. */
  isOutage?: boolean;
} & ({ kind: 'alert'; item: NoticeItem } | { kind: 'announcement'; item: AnnouncedEvent });

interface Progress {
  attempts?: number;
  nextAt?: Date;
  deliveredAt?: Date;
  givenUpAt?: Date;
  lastError?: string | null;
}

export const alertFields = ({ id, rule, severity, subject, message, seen }: Alert) => ({
  id,
  rule: rule as AlertKind,
  severity: severity as Severity,
  subject,
  message: message as unknown as Text,
  seen,
});

function isOpenOutage(incident: AlertIncident | null): boolean {
  const effect = incident && !incident.isSettled ? courseOf(incident)?.now.effect : undefined;
  return effect !== undefined && (harmsClients(effect) || effect.kind === 'unknown');
}

async function waitingAlerts(channelId: string): Promise<Queued[]> {
  const rows = await db().alertDelivery.findMany({
    where: { ...pending, channelId },
    include: {
      alert: {
        include: { cluster: { select: { id: true, name: true, environment: true } }, incident: true },
      },
    },
    // For one subject this is the order of events: "raised" sorts after "cleared".
    orderBy: [{ alert: { raisedAt: 'asc' } }, { event: 'desc' }],
  });
  return rows.map(({ id, attempts, nextAt, event, alert }) => {
    const clearedAt = event === 'cleared' ? alert.clearedAt : null;
    return {
      kind: 'alert',
      id,
      at: Math.max(alert.raisedAt.getTime(), clearedAt?.getTime() ?? 0),
      key: JSON.stringify([alert.clusterId, alert.rule, alert.subject]),
      attempts,
      nextAt,
      isOutage: isOpenOutage(alert.incident),
      item: {
        event: event === 'cleared' ? 'cleared' : 'raised',
        ...(event === 'repeat' && { repeat: true }),
        ...alertFields(alert),
        cluster: alert.cluster && namedCluster(alert.cluster),
        incidentId: alert.incidentId,
        raisedAt: alert.raisedAt.toISOString(),
        clearedAt: clearedAt?.toISOString() ?? null,
      },
    };
  });
}

async function waitingAnnouncements(channelId: string): Promise<Queued[]> {
  const rows = await db().announcement.findMany({
    where: { ...pending, channelId },
    orderBy: [{ createdAt: 'asc' }, { id: 'asc' }],
  });
  return rows.map(({ id, attempts, nextAt, createdAt, content }) => ({
    kind: 'announcement',
    id,
    at: createdAt.getTime(),
    key: id,
    attempts,
    nextAt,
    item: content as unknown as AnnouncedEvent,
  }));
}

export const isReport = (row: Queued): boolean => row.kind === 'announcement' && row.item.isReport === true;

/** Returns a channel's waiting events, oldest first. Reports come last, so that a fleet's reports delay no alert. */
export async function readQueue(channelId: string): Promise<Queued[]> {
  const queue = [...(await waitingAlerts(channelId)), ...(await waitingAnnouncements(channelId))];
  return queue.sort((a, b) => Number(isReport(a)) - Number(isReport(b)) || a.at - b.at);
}

export async function updateQueued(rows: Queued[], data: Progress): Promise<void> {
  const among = (kind: Queued['kind']) => rows.filter((row) => row.kind === kind).map(({ id }) => id);
  const alerts = among('alert');
  const announcements = among('announcement');
  if (alerts.length > 0) await db().alertDelivery.updateMany({ where: { id: { in: alerts } }, data });
  if (announcements.length === 0) return;
  await db().announcement.updateMany({ where: { id: { in: announcements } }, data });
  announce(rows.some(isReport) ? ['alerts', 'health'] : ['alerts']);
}

/** Changes all events of a channel that wait for a retry. */
export async function updateRetries(channelId: string, data: Progress): Promise<void> {
  const where = { ...pending, channelId, attempts: { gt: 0 } };
  await db().$transaction(async (tx) => {
    await tx.alertDelivery.updateMany({ where, data });
    await tx.announcement.updateMany({ where, data });
  });
}

/** Retries now, because a user may have repaired the channel. The schedule restarts, so that trying uses up no retries. */
export async function retryNow(channelId: string): Promise<void> {
  await updateRetries(channelId, { nextAt: new Date(), attempts: 1 });
  nudgeDeliveries(0);
}
