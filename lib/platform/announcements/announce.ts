import 'server-only';
import { randomUUID } from 'node:crypto';
import type { Text } from '@/lib/core/text';
import type { Tx } from '@/lib/platform/db/client';

const ranks = ['critical', 'warning', 'info'];

/** An event that users should be notified of immediately. Unlike an alert, it is not a lasting problem. */
export interface Announcement {
  /** A stable name that webhook receivers can match, such as `approval.requested`. */
  event: string;
  title: Text;
  /** Never a secret. */
  message: Text;
  /** Decides which channels get it. The default is `warning`. */
  severity?: 'critical' | 'warning' | 'info';
  cluster?: { id: string; name: string } | null;
  /** The page of Deck that the message links to. */
  path?: string;
}

/** An announcement as the queue stores it. `at` is ISO 8601 in UTC. */
export type AnnouncedEvent = Required<Announcement> & { id: string; at: string };

/** Returns the ids of the enabled channels that accept messages of this severity. */
export async function channelsFor(tx: Pick<Tx, 'alertChannel'>, severity: string): Promise<string[]> {
  const channels = await tx.alertChannel.findMany({
    where: { enabled: true, severity: { in: ranks.slice(ranks.indexOf(severity)) } },
    select: { id: true },
    orderBy: { name: 'asc' },
  });
  return channels.map(({ id }) => id);
}

/** Queues a message to the alert channels inside the caller's transaction. It is sent within seconds, and silences do not apply. */
export async function announce(
  tx: Pick<Tx, 'alertChannel' | 'announcement'>,
  { event, title, message, severity = 'warning', cluster, path = '/' }: Announcement,
): Promise<void> {
  const content = {
    id: randomUUID(),
    at: new Date().toISOString(),
    event,
    severity,
    path,
    title: { en: title.en, zh: title.zh },
    message: { en: message.en, zh: message.zh },
    cluster: cluster ? { id: cluster.id, name: cluster.name } : null,
  } satisfies AnnouncedEvent;
  const channelIds = await channelsFor(tx, severity);
  await tx.announcement.createMany({ data: channelIds.map((channelId) => ({ channelId, content })) });
}
