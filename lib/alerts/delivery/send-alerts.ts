import 'server-only';
import { groupBy } from '@/lib/core/group-by';
import { singleton } from '@/lib/core/singleton';
import type { Locale } from '@/lib/core/text';
import type { AnnouncedEvent } from '@/lib/platform/announcements/announce';
import type { AlertChannel } from '@/lib/platform/db/generated/client';
import { EmailConfig, type Outcome } from '../channels/channel-schemas';
import { alertsLink, type Channel, send } from '../transports/send';
import { composeAnnouncement, composeNotice, type Notice, type NoticeItem } from './compose';
import { currentItems } from './items';

/** An event to be delivered to one channel. */
interface Delivery<T> {
  id: string;
  item: T;
}

/** By delivery, the mail recipients that a retry skips. A restart forgets them, and they may then get a message twice. */
const served = () => singleton('alert-mail-served', () => new Map<string, Set<string>>());

/** By delivery, why some of those recipients never got it. */
const rejections = () => singleton('alert-mail-rejections', () => new Map<string, string>());

/** Returns why some recipients of a delivery were rejected for good, in this or an earlier attempt. */
export const rejectionOf = (id: string): string | undefined => rejections().get(id);

/** Forgets a finished delivery; true when some recipients got it. */
export function forgetRecipients(id: string): boolean {
  rejections().delete(id);
  return served().delete(id);
}

/**
 * Sends events as one message. Mail goes only to recipients who have not received them, and counts as failed while
 * the server defers any recipient.
 */
async function sendTogether<T>(
  compose: (items: T[], locale: Locale, link: string, sentAt: Date) => Notice,
  channel: Channel,
  deliveries: Delivery<T>[],
  now: Date,
): Promise<Outcome> {
  const post = (to: Channel, some: Delivery<T>[]): Promise<Outcome> =>
    send(to, (locale) =>
      compose(
        some.map(({ item }) => item),
        locale,
        alertsLink(),
        now,
      ),
    );
  const config = channel.kind === 'email' ? EmailConfig.safeParse(channel.config).data : undefined;
  if (!config) return post(channel, deliveries);
  const lacking = (address: string): Delivery<T>[] =>
    deliveries.filter(({ id }) => !served().get(id)?.has(address));
  const groups = groupBy(config.to, (address) => JSON.stringify(lacking(address).map(({ id }) => id)));
  let result: Outcome = { ok: true, answer: '', ms: 0 };
  for (const to of groups.values()) {
    const some = lacking(to[0]);
    if (some.length === 0) continue;
    const outcome = await post({ ...channel, config: { ...config, to } }, some);
    const { deferred = [], rejection } = outcome;
    if (rejection) for (const { id } of some) rejections().set(id, rejection);
    const done = outcome.ok ? to.filter((address) => !deferred.includes(address)) : [];
    if (done.length > 0)
      for (const { id } of some) served().set(id, new Set([...(served().get(id) ?? []), ...done]));
    if (done.length < to.length) result = { ...outcome, ok: false };
  }
  return result;
}

export async function sendAlerts(
  channel: AlertChannel,
  deliveries: Delivery<NoticeItem>[],
  now: Date,
): Promise<Outcome> {
  const items = await currentItems(
    channel,
    deliveries.map(({ item }) => item),
    now,
  );
  const current = deliveries.map(({ id, item }, at) => ({ id, item: items[at] ?? item }));
  return sendTogether(composeNotice, channel, current, now);
}

export const sendAnnouncements = (
  channel: Channel,
  deliveries: Delivery<AnnouncedEvent>[],
  now: Date,
): Promise<Outcome> => sendTogether(composeAnnouncement, channel, deliveries, now);
