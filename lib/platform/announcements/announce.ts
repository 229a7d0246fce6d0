import 'server-only';
import { randomUUID } from 'node:crypto';
import { type NamedCluster, namedCluster } from '@/lib/core/names/cluster-environment';
import type { Text } from '@/lib/core/text';
import type { Tx } from '@/lib/platform/db/client';
import { ANNOUNCEMENTS, accepts, type Topic } from './routing';

/** An event that users should be notified of immediately. Unlike an alert, it is not a lasting problem. */
export interface Announcement {
  /** A stable name that webhook receivers can match, such as `approval.requested`. */
  event: string;
  title: Text;
  /** Never a secret. */
  message: Text;
  /** Decides which channels get it. The default is `warning`. */
  severity?: 'critical' | 'warning' | 'info';
  cluster?: NamedCluster | null;
  /** The page of Deck that the message links to. */
  path?: string;
}

/** An announcement as the queue stores it. `at` is ISO 8601 in UTC. */
export type AnnouncedEvent = Required<Announcement> & {
  id: string;
  at: string;
  /** Is sent after everything else that waits, and shares a message only with other reports. */
  isReport?: true;
};

/** Returns the ids of the enabled channels that accept a message. */
async function channelsFor(tx: Pick<Tx, 'alertChannel'>, topic: Topic): Promise<string[]> {
  const channels = await tx.alertChannel.findMany({
    where: { enabled: true },
    select: { id: true, severity: true, routing: true },
    orderBy: { name: 'asc' },
  });
  return channels.filter((channel) => accepts(channel, topic)).map(({ id }) => id);
}

function contentOf({ event, title, message, severity = 'warning', cluster, path = '/' }: Announcement) {
  return {
    id: randomUUID(),
    at: new Date().toISOString(),
    event,
    severity,
    path,
    title: { en: title.en, zh: title.zh },
    message: { en: message.en, zh: message.zh },
    cluster: cluster ? namedCluster(cluster) : null,
  } satisfies AnnouncedEvent;
}

/** Queues a message to the alert channels inside the caller's transaction. It is sent within seconds, and silences do not apply. */
export async function announce(
  tx: Pick<Tx, 'alertChannel' | 'announcement'>,
  announcement: Announcement,
): Promise<void> {
  const content = contentOf(announcement);
  const { severity, cluster } = content;
  const channelIds = await channelsFor(tx, { severity, clusterId: cluster?.id ?? null, rule: ANNOUNCEMENTS });
  await tx.announcement.createMany({ data: channelIds.map((channelId) => ({ channelId, content })) });
}

/** Queues a report for a channel that a user chose, and returns the id of the queue's row. */
export async function queueReport(
  tx: Pick<Tx, 'announcement'>,
  channelId: string,
  report: Announcement,
): Promise<string> {
  const content = { ...contentOf(report), isReport: true } satisfies AnnouncedEvent;
  return (await tx.announcement.create({ data: { channelId, content } })).id;
}
