// Deck's lock on an account. It is told apart from other administrators' locks by the time at which it began.
import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { serverWallClock } from '@/lib/protocols/dolphindb/server-log';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { lockUser, type UserLock, unlockUser, userLocks } from '@/lib/protocols/dolphindb/user-locks';
import { ASK } from './change';
import { type DisabledRecord, disabledRecords, saveRecord } from './disabled-record';
import type { AccountRef } from './types';

/** How long after it was sent a call may still take effect: its timeout, and the extra time that a busy node gets. */
const LATEST_EFFECT_MS = 90_000;

const lockOf = (locks: UserLock[] | undefined, name: string): UserLock | undefined =>
  locks?.find(({ user }) => user === name);

const isDecks = ({ lockedAt }: UserLock, own: DisabledRecord['lock']): boolean =>
  own !== undefined && lockedAt !== undefined && lockedAt >= own.from && lockedAt <= own.to;

const unchanged = (call: string): AppError =>
  new AppError('ACCOUNT-LOCK-UNCHANGED', {
    en: `DolphinDB accepted ${call}, but getUserLockedStatus shows no change.`,
    zh: `DolphinDB 已接受 ${call} 调用，但 getUserLockedStatus 显示状态未变。`,
    remedy: {
      en: 'Check the leader controller’s log, and try again.',
      zh: '请检查 leader 控制节点的日志后重试。',
    },
  });

/** Locks an account, unless it is locked already. Returns false if the server cannot lock accounts. */
export async function lockAccount(session: DdbSession, account: AccountRef): Promise<boolean> {
  const before = await userLocks(session, ASK);
  if (!before) return false;
  if (lockOf(before, account.name)) return true;
  // Recorded first, so that the lock is still known as Deck's if the reply is lost.
  const from = await serverWallClock(session, ASK);
  await saveRecord(account, { lock: { from, to: from + LATEST_EFFECT_MS } });
  const failure = await lockUser(session, account.name, ASK).catch((error: unknown) => error);
  if (failure && !session.open) throw failure;
  const lock = lockOf(await userLocks(session, ASK), account.name);
  const at = lock?.lockedAt;
  await saveRecord(account, { lock: at === undefined ? undefined : { from: at, to: at } });
  if (!lock) throw failure ?? unchanged('lockUser');
  return true;
}

/** Lifts the lock that Deck set, and no other. Returns whether there was one. */
export async function liftOwnLock(session: DdbSession, account: AccountRef): Promise<boolean> {
  const own = (await disabledRecords(account.clusterId)).get(account.name)?.lock;
  const locks = own && (await userLocks(session, ASK));
  // While locking is turned off, the record stays, because the lock may return with the setting.
  if (!locks) return false;
  const lock = lockOf(locks, account.name);
  const lifts = lock !== undefined && isDecks(lock, own);
  if (lifts) {
    await unlockUser(session, account.name, ASK);
    if (lockOf(await userLocks(session, ASK), account.name)) throw unchanged('unlockUser');
  }
  await saveRecord(account, { lock: undefined });
  return lifts;
}
