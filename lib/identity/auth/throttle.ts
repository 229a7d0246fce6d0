import 'server-only';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { AppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import { db, type Tx } from '@/lib/platform/db/client';

const freeTries = 5;
const longestWaitSeconds = 15 * 60;
/** Colleagues share an address, so it gets this many failures in each period of the longest wait. */
const triesPerAddress = 20;

/** For an address, `blockedUntil` is the end of its period. */
const isAddress = (key: string): boolean => /^(directory-)?address:/.test(key);

/** Returns the wait in seconds after this many consecutive failures: none for the first five, then doubling from 5 s up to 15 min. */
export function waitSeconds(failures: number): number {
  if (failures < freeTries) return 0;
  return Math.min(5 * 2 ** (failures - freeTries), longestWaitSeconds);
}

async function refuseWaiting(keys: string[], now: Date): Promise<void> {
  const rows = await db().signInThrottle.findMany({ where: { key: { in: keys } } });
  const spent = rows.filter(({ key, failures }) => !isAddress(key) || failures >= triesPerAddress);
  const until = Math.max(0, ...spent.map((row) => row.blockedUntil?.getTime() ?? 0));
  if (until <= now.getTime()) return;
  const seconds = Math.ceil((until - now.getTime()) / 1000);
  throw new AppError('SIGN-IN-WAIT', {
    en: `Too many failed attempts. Try again in ${seconds} s.`,
    zh: `失败次数过多，请 ${seconds} 秒后重试。`,
  });
}

async function countAddress(key: string, now: Date): Promise<void> {
  const where = { key, blockedUntil: { gt: now } };
  if ((await db().signInThrottle.updateMany({ where, data: { failures: { increment: 1 } } })).count > 0)
    return;
  const period = { failures: 1, blockedUntil: new Date(now.getTime() + longestWaitSeconds * 1000) };
  await db().signInThrottle.upsert({ where: { key }, create: { key, ...period }, update: period });
}

async function count(key: string, now: Date): Promise<void> {
  const row = await db().signInThrottle.upsert({
    where: { key },
    create: { key, failures: 1 },
    update: { failures: { increment: 1 } },
  });
  const wait = waitSeconds(row.failures);
  if (wait === 0) return;
  const blockedUntil = new Date(now.getTime() + wait * 1000);
  await db().signInThrottle.update({ where: { key }, data: { blockedUntil } });
}

/** Counts an attempt for each key (user name, address) as failed before the password is checked, so that concurrent attempts count too. `forgetTries` resets the count on success. Throws SIGN-IN-WAIT while a key is throttled. */
export function countTry(keys: string[], now = new Date()): Promise<void> {
  return singleton('sign-in-tries', keyedMutex)('count', async () => {
    await refuseWaiting(keys, now);
    for (const key of keys) await (isAddress(key) ? countAddress : count)(key, now);
  });
}

async function uncount(tx: Tx, keys: string[], more: { blockedUntil?: null } = {}): Promise<void> {
  if (keys.length === 0) return;
  await tx.signInThrottle.updateMany({
    where: { key: { in: keys }, failures: { gt: 0 } },
    data: { failures: { decrement: 1 }, ...more },
  });
}

const namesIn = (keys: string[]): string[] => keys.filter((key) => !isAddress(key));

/** Removes an attempt from the count when its password could not be checked. */
export async function refundTry(keys: string[]): Promise<void> {
  await uncount(db(), namesIn(keys), { blockedUntil: null });
  await uncount(db(), keys.filter(isAddress));
}

/** Resets the counts after a success. An address gets only this attempt back, or one account could guess at all others. */
export async function forgetTries(keys: string[], tx: Tx = db()): Promise<void> {
  await tx.signInThrottle.deleteMany({ where: { key: { in: namesIn(keys) } } });
  await uncount(tx, keys.filter(isAddress));
}

/** Returns the key under which a user name's attempts are counted. */
export const triesOf = (username: string) => `user:${username.toLowerCase()}`;
