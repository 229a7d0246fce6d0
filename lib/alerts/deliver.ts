import 'server-only';
import type { AnnouncedEvent } from '@/lib/announcements/announce';
import { db } from '@/lib/db/client';
import { singleton } from '@/lib/singleton';
import type { Text } from '@/lib/text';
import { retryAfterMs } from './backoff';
import { WebhookConfig } from './channel-schemas';
import type { NoticeItem } from './compose';
import { forgetRecipients, sendAlerts, sendAnnouncements } from './send-alerts';
import type { AlertKind, Severity } from './types';

const include = {
  channel: true,
  alert: { include: { cluster: { select: { id: true, name: true } } } },
} as const;

/** The maximum number of alerts per message. The rest go in another message. */
const atOnce = 200;

/** DingTalk and WeCom accept 20 messages a minute, and DingTalk blocks a faster robot for ten minutes. */
const CHAT_GAP_MS = 5000;

const pending = { deliveredAt: null, givenUpAt: null } as const;

function readPending(channelId: string) {
  return db().alertDelivery.findMany({
    where: { ...pending, channelId },
    include,
    // For one subject this is the order of events: "raised" sorts after "cleared".
    orderBy: [{ alert: { raisedAt: 'asc' } }, { event: 'desc' }],
  });
}
type Due = Awaited<ReturnType<typeof readPending>>[number];

/** Picks what is due, with the earlier events of the same subjects, so that "resolved" never overtakes its alert. */
function nextBatch(waiting: Due[], now: Date): Due[] {
  const keyOf = ({ alert }: Due): string => JSON.stringify([alert.clusterId, alert.rule, alert.subject]);
  const lastDue = new Map(
    waiting.flatMap((row, at) => (row.nextAt <= now ? [[keyOf(row), at] as const] : [])),
  );
  return waiting.filter((row, at) => at <= (lastDue.get(keyOf(row)) ?? -1)).slice(0, atOnce);
}

/** When each chat channel was last sent to, in ms. */
const lastSent = () => singleton('alert-last-sent', () => new Map<string, number>());

/** Reserves a channel's next send. Returns false if a chat service received a message too recently. */
function takeTurn({ id, config }: Due['channel'], now: Date): boolean {
  if ((WebhookConfig.safeParse(config).data?.preset ?? 'json') === 'json') return true;
  // A clock that was set back must not silence the channel.
  if (Math.abs(now.getTime() - (lastSent().get(id) ?? Number.NEGATIVE_INFINITY)) < CHAT_GAP_MS) return false;
  lastSent().set(id, now.getTime());
  return true;
}

/** Channels with a send in progress. */
const sending = () => singleton('alert-sending', () => new Set<string>());

function itemOf({ event, alert }: Due): NoticeItem {
  return {
    event: event === 'cleared' ? 'cleared' : 'raised',
    id: alert.id,
    rule: alert.rule as AlertKind,
    severity: alert.severity as Severity,
    cluster: alert.cluster,
    subject: alert.subject,
    message: alert.message as unknown as Text,
    seen: alert.seen,
    raisedAt: alert.raisedAt.toISOString(),
    clearedAt: event === 'cleared' ? (alert.clearedAt?.toISOString() ?? null) : null,
  };
}

async function noteSuccess(channelId: string, due: Due[], now: Date): Promise<void> {
  const ids = due.map(({ id }) => id);
  ids.forEach(forgetRecipients);
  await db().alertDelivery.updateMany({
    where: { id: { in: ids } },
    data: { deliveredAt: now, lastError: null },
  });
  // The channel works again, so pending retries can be sent now.
  await db().alertDelivery.updateMany({
    where: {
      channelId,
      deliveredAt: null,
      givenUpAt: null,
      nextAt: { gt: now },
      attempts: { gt: 0 },
    },
    data: { nextAt: now },
  });
}

/** Returns the columns that schedule the retry of a failed message, or give it up. */
function afterFailure({ id, attempts }: { id: string; attempts: number }, lastError: string, now: Date) {
  const wait = retryAfterMs(attempts + 1);
  // Recipients who received an alert must also be notified when it is resolved.
  const end = () => (forgetRecipients(id) ? { deliveredAt: now } : { givenUpAt: now });
  const next = wait === undefined ? end() : { nextAt: new Date(now.getTime() + wait) };
  return { attempts: attempts + 1, lastError, ...next };
}

async function noteFailure(due: Due[], lastError: string, now: Date): Promise<void> {
  for (const row of due)
    await db().alertDelivery.update({ where: { id: row.id }, data: afterFailure(row, lastError, now) });
}

/** The number of items that one message's text lists. */
const announcementsAtOnce = 20;

async function announceTo(channelId: string, now: Date): Promise<void> {
  const due = await db().announcement.findMany({
    where: { ...pending, channelId, nextAt: { lte: now } },
    include: { channel: true },
    orderBy: [{ createdAt: 'asc' }, { id: 'asc' }],
    take: announcementsAtOnce,
  });
  const channel = due[0]?.channel;
  if (!channel || (channel.enabled && !takeTurn(channel, now))) return;
  const deliveries = due.map(({ id, content }) => ({ id, item: content as unknown as AnnouncedEvent }));
  const outcome = channel.enabled ? await sendAnnouncements(channel, deliveries, now) : undefined;
  for (const row of due) {
    const ended = outcome ? { deliveredAt: now, lastError: null } : { givenUpAt: now };
    const failed = outcome && !outcome.ok;
    if (!failed) forgetRecipients(row.id);
    const data = failed ? afterFailure(row, outcome.answer, now) : ended;
    await db().announcement.updateMany({ where: { id: row.id }, data });
  }
}

async function sendTo(channelId: string, now: Date): Promise<void> {
  const due = nextBatch(await readPending(channelId), now);
  const channel = due[0]?.channel;
  if (!channel) return;
  if (!channel.enabled) {
    const ids = due.map(({ id }) => id);
    ids.forEach(forgetRecipients);
    await db().alertDelivery.updateMany({ where: { id: { in: ids } }, data: { givenUpAt: now } });
    return;
  }
  if (!takeTurn(channel, now)) return;
  const deliveries = due.map((row) => ({ id: row.id, item: itemOf(row) }));
  const outcome = await sendAlerts(channel, deliveries, now);
  if (outcome.ok) return noteSuccess(channelId, due, now);
  // Events that were only included ahead of time keep their own retry schedule.
  const tried = due.filter(({ nextAt }) => nextAt <= now);
  await noteFailure(tried, outcome.answer, now);
}

/** Sends what is due, one message per channel. Failures are retried after 1, 5, 15 and 60 minutes. A crash right after sending may send twice. */
export async function deliverDue(now: Date): Promise<void> {
  const where = { ...pending, nextAt: { lte: now } };
  const alerts = await db().alertDelivery.groupBy({ by: ['channelId'], where });
  const announcements = await db().announcement.groupBy({ by: ['channelId'], where });
  const due = new Set([...alerts, ...announcements].map(({ channelId }) => channelId));
  const free = [...due].filter((channelId) => !sending().has(channelId));
  await Promise.all(
    free.map(async (channelId) => {
      sending().add(channelId);
      try {
        await sendTo(channelId, now);
        await announceTo(channelId, now);
      } finally {
        sending().delete(channelId);
      }
    }),
  );
}
