import 'server-only';
import { randomUUID } from 'node:crypto';
import { heldChannels } from '@/lib/alerts/channels/held-channels';
import { sendAnnouncements } from '@/lib/alerts/delivery/send-alerts';
import type { Channel } from '@/lib/alerts/transports/send';
import { isAppError, messageAndRemedy, toAppError } from '@/lib/core/errors/errors';
import { formatTime } from '@/lib/core/format/units';
import { logger } from '@/lib/core/logger';
import { type Job, startJob } from '@/lib/core/scheduler/scheduler';
import { singleton } from '@/lib/core/singleton';
import { type AnnouncedEvent, announce } from '@/lib/platform/announcements/announce';
import { about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { checkWrite } from '@/lib/platform/db/write-check';
import { thisInstance } from './instance';
import { type DatabaseOutage, openOutage, recordOutage } from './outage-record';

/** A switchover is usually shorter. */
const CONFIRM_MS = 5000;
const RESEND_MS = 60_000;
const CHECK_MS = 10_000;
const RECHECK_MS = 2000;

/** `nextAt` says, by outage and channel, when a message may be tried again. */
const state = () =>
  singleton<{ job?: Job; nextAt: Map<string, number> }>('database-watch', () => ({ nextAt: new Map() }));

function downEvent({ id, since, cause }: DatabaseOutage): AnnouncedEvent {
  const { name } = thisInstance();
  const at = new Date(since).toISOString();
  return {
    id,
    at,
    event: 'deck.database-down',
    severity: 'critical',
    cluster: null,
    path: '/',
    title: { en: 'Deck cannot use its own database', zh: 'Deck 无法使用自身的数据库' },
    message: {
      en: `Since ${formatTime(at, 'en')}, the Deck server ${name} cannot use its database. It sends no alerts and starts no scheduled backups until the database is back.\n${cause.en}`,
      zh: `自 ${formatTime(at, 'zh')} 起，Deck 服务器 ${name} 无法使用其数据库。数据库恢复前，它不会发送告警，也不会启动定时备份。\n${cause.zh}`,
    },
  };
}

async function tell(channel: Channel, outage: DatabaseOutage, now: number): Promise<void> {
  const id = `${outage.id} ${channel.id}`;
  const { nextAt } = state();
  if (now < (nextAt.get(id) ?? 0)) return;
  nextAt.set(id, Number.POSITIVE_INFINITY);
  const { ok, answer } = await sendAnnouncements(channel, [{ id, item: downEvent(outage) }], new Date(now));
  if (!ok) {
    nextAt.set(id, now + RESEND_MS);
    logger().warn(
      { channelId: channel.id, answer },
      'the message about the database outage was not delivered',
    );
    return;
  }
  const open = openOutage();
  if (open?.id === outage.id)
    recordOutage({ ...open, untold: open.untold?.filter((each) => each.id !== channel.id) });
}

/** Call it after each failure to use the database. Once that has lasted five seconds, every channel gets one message. */
export async function noteDatabaseDown(error: unknown, now = Date.now()): Promise<void> {
  let outage = openOutage();
  if (!outage) {
    const cause = messageAndRemedy(toAppError(error));
    recordOutage({ id: randomUUID(), since: now, cause, isConfirmed: false, untold: heldChannels() });
    return;
  }
  if (!outage.isConfirmed) {
    if (now - outage.since < CONFIRM_MS) return;
    // The first error often says only that a connection broke. A later one says why no new one opens.
    outage = { ...outage, isConfirmed: true, ...(isAppError(error) && { cause: messageAndRemedy(error) }) };
    recordOutage(outage);
  }
  const confirmed = outage;
  await Promise.all((confirmed.untold ?? []).map((channel) => tell(channel, confirmed, now)));
}

async function reportGap({ since, cause }: DatabaseOutage, now: number): Promise<void> {
  const { name } = thisInstance();
  const from = new Date(since).toISOString();
  const until = new Date(now).toISOString();
  await db().$transaction(async (tx) => {
    await writeAudit(
      tx,
      { userName: 'system' },
      {
        action: 'deck.database-outage',
        ...about('deck', name, name),
        details: { from, until, reason: cause.en },
      },
    );
    await announce(tx, {
      event: 'deck.database-back',
      // The channels that heard of the outage must also hear of its end.
      severity: 'critical',
      title: { en: 'Deck’s database is back', zh: 'Deck 的数据库已恢复' },
      message: {
        en: `Deck could not use its database from ${formatTime(from, 'en')} to ${formatTime(until, 'en')}. Problems that began and ended in that time raised no alert. Check the Runs page for interrupted runs.`,
        zh: `${formatTime(from, 'zh')} 至 ${formatTime(until, 'zh')} 期间，Deck 无法使用其数据库。在此期间发生并已结束的问题不会产生告警。请在“任务”页检查是否有任务被中断。`,
      },
      path: '/runs',
    });
  });
}

/** Writes to the database. Throws if that fails. The first success after an outage reports the gap. */
export async function checkDatabase(now = Date.now): Promise<void> {
  try {
    await checkWrite();
  } catch (error) {
    void noteDatabaseDown(error, now());
    throw error;
  }
  const outage = openOutage();
  if (!outage) return;
  if (outage.isConfirmed) await reportGap(outage, now());
  recordOutage(undefined);
  state().nextAt.clear();
}

/** Checks the database at once, because another connection has seen it fail or return. */
export function checkDatabaseSoon(): void {
  state().job?.runSoon();
}

/** Starts the regular write that Deck's health rests on. */
export function startDatabaseWatch(): void {
  state().job = startJob({
    name: 'database-write',
    title: { en: 'Test writing to Deck’s database', zh: '检测 Deck 数据库能否写入' },
    firstMs: 0,
    everyMs: CHECK_MS,
    hangsAfterMs: 60_000,
    run: async (round) => {
      round.nextIn(RECHECK_MS);
      await checkDatabase();
      round.nextIn(CHECK_MS);
    },
  });
}
