import 'server-only';
import { randomBytes, timingSafeEqual } from 'node:crypto';
import { env } from '@/lib/core/env';
import { AppError } from '@/lib/core/errors/errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import { singleton } from '@/lib/core/singleton';
import { isLoopback } from '@/server/loopback.mjs';
import { needsFirstUser } from './create-user';

/** In memory only: every start has a new one, and it is worthless once a user exists. */
const token = () => singleton('setup-token', () => randomBytes(16).toString('hex'));

/** With PostgreSQL and a key file that was provided, a first start looks the same as a lost database. */
const mayBeEmptied = (): boolean => Boolean(process.env.DECK_DATABASE_URL && process.env.DECK_KEY_FILE);

/** Returns whether creating the first administrator needs the token from the start-up output. */
export const needsSetupToken = (): boolean => !isLoopback(env().HOST) || mayBeEmptied();

/** Prints the token while it is needed. It bypasses the logger, whose level could hide it. */
export async function announceSetupToken(): Promise<void> {
  if (needsSetupToken() && (await needsFirstUser()))
    console.log(`deck: set-up token for the first administrator (初始化令牌): ${token()}`);
}

/** Throws SETUP-TOKEN unless `given` is the token. */
export function requireSetupToken(given: unknown): void {
  const digest = (text: string) => Buffer.from(sha256(text));
  if (typeof given === 'string' && timingSafeEqual(digest(given.trim()), digest(token()))) return;
  throw new AppError('SETUP-TOKEN', {
    en: 'The set-up token is not correct.',
    zh: '初始化令牌不正确。',
    remedy: {
      en: 'Copy the set-up token that Deck printed when it last started. Deck prints a new token at every start.',
      zh: '请从 Deck 最近一次启动时的输出中复制初始化令牌。Deck 每次启动都会生成新的令牌。',
    },
  });
}
