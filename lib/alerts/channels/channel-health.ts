// Whether a channel works is read from its stored messages and its last test, so it survives a restart.
import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { db } from '@/lib/platform/db/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { type SettingKey, writeSetting } from '@/lib/platform/db/write-setting';
import { storedSetting } from '@/lib/platform/settings/store';
import { pending } from '../delivery/queue';
import type { ChannelHealth, Outcome } from './channel-schemas';

const LOST_SHOWN_MS = 7 * 86_400_000;

export const CHANNEL_FAILING = 'ALERT-CHANNEL-FAILING';

/** When a test last succeeded, and the failure of a later one. Times in ms. */
type Tests = { passedAt?: number; failed?: { at: number; answer: string } };

export const testsKey = (channelId: string): SettingKey => `alert-channel-tests:${channelId}`;

const testsOf = async (channelId: string): Promise<Tests> =>
  ((await storedSetting(testsKey(channelId))) as Tests | undefined) ?? {};

export async function noteTest(channelId: string, { ok, answer }: Outcome): Promise<void> {
  const key = testsKey(channelId);
  const at = Date.now();
  const value: Tests = ok ? { passedAt: at } : { ...(await testsOf(channelId)), failed: { at, answer } };
  await writeSetting(db(), key, value);
}

async function lastDelivery(channelId: string): Promise<number> {
  const query = {
    where: { channelId, deliveredAt: { not: null }, lastError: null },
    orderBy: { deliveredAt: 'desc' },
    select: { deliveredAt: true },
  } as const;
  const rows = [await db().alertDelivery.findFirst(query), await db().announcement.findFirst(query)];
  return Math.max(...rows.map((row) => row?.deliveredAt?.getTime() ?? 0));
}

/** Returns the error of a message that awaits a retry, or whose retries ended after the channel last worked. */
async function lastFailure(channelId: string, workedAt: number): Promise<string | undefined> {
  const worked = new Date(workedAt);
  // Mail that some recipients never got ends as delivered, with its error. One pass gives its messages the same time.
  const unsolved = [
    pending,
    { deliveredAt: null, givenUpAt: { gt: worked } },
    { deliveredAt: { gte: worked } },
  ];
  const query = {
    where: { channelId, lastError: { not: null }, OR: unsolved },
    orderBy: { nextAt: 'desc' as const },
    select: { lastError: true, nextAt: true } as const,
  };
  const rows = [await db().alertDelivery.findFirst(query), await db().announcement.findFirst(query)];
  const [latest] = rows.filter((row) => row !== null).sort((a, b) => b.nextAt.getTime() - a.nextAt.getTime());
  return latest?.lastError ?? undefined;
}

export const channelHealth = sharedValue(
  'channel-health',
  async (channelId: string): Promise<ChannelHealth> => {
    const count = async (filter: { givenUpAt: null | { gt: Date }; lastError?: { not: null } }) => {
      const where = { channelId, deliveredAt: null, ...filter };
      return (await db().alertDelivery.count({ where })) + (await db().announcement.count({ where }));
    };
    const deliveredAt = await lastDelivery(channelId);
    const { passedAt = 0, failed } = await testsOf(channelId);
    const undelivered = await lastFailure(channelId, Math.max(deliveredAt, passedAt));
    const lastError = undelivered ?? (failed && failed.at > deliveredAt ? failed.answer : undefined);
    return {
      waiting: await count(pending),
      lost: await count({
        givenUpAt: { gt: new Date(Date.now() - LOST_SHOWN_MS) },
        lastError: { not: null },
      }),
      hasUndelivered: undelivered !== undefined,
      ...(lastError !== undefined && { lastError }),
      ...(deliveredAt > 0 && { lastDeliveredAt: new Date(deliveredAt).toISOString() }),
    };
  },
);

/** Returns the health of every enabled channel, sorted by name. */
export const enabledChannelHealth = sharedValue(
  'enabled-channel-health',
  async (): Promise<(ChannelHealth & { name: string })[]> => {
    const channels = await db().alertChannel.findMany({
      where: { enabled: true },
      select: { id: true, name: true },
      orderBy: { name: 'asc' },
    });
    return Promise.all(channels.map(async ({ id, name }) => ({ name, ...(await channelHealth(id)) })));
  },
);

/** Throws ALERT-CHANNEL-FAILING while an enabled channel does not get its messages. */
export async function requireWorkingChannels(): Promise<void> {
  const failing = (await enabledChannelHealth()).filter(({ hasUndelivered }) => hasUndelivered);
  if (failing.length === 0) return;
  const names = failing.map(({ name }) => name).join(', ');
  throw new AppError('ALERT-CHANNEL-FAILING', {
    en: `Deck cannot deliver messages to these channels: ${names}.`,
    zh: `Deck 无法向以下渠道发送消息：${names}。`,
    seen: failing.map(({ name, lastError }) => `${name}: ${lastError}`).join('; '),
    remedy: {
      en: 'Open Alerts → Channels, repair the channel and select “Test”. If the test succeeds, Deck sends the waiting messages.',
      zh: '请打开“告警 → 通知渠道”，修复该渠道后点击“测试”。测试成功后，Deck 会发出等待中的消息。',
      targets: ['POST /channels/{channelId}/test', 'page channels'],
    },
  });
}
