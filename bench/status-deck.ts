import { createHmac, randomBytes } from 'node:crypto';
import * as cookies from '@/lib/identity/auth/session-cookie';
import { db } from '@/lib/platform/db/client';
import { derivedKey } from '@/lib/platform/secrets/seal';
import { newDataDir } from '@/lib/testing/empty-database';
import { administrator } from '../e2e/support/arrange';
import { type Deck, startDeck } from '../e2e/support/server';

/** The machine's proxy must not see the traffic between Deck and its hosts. */
export function dropProxy(): void {
  for (const name of ['http_proxy', 'https_proxy', 'HTTP_PROXY', 'HTTPS_PROXY']) delete process.env[name];
}

/** Returns a data directory whose database this process also uses. Call it before any other Deck code. */
export function benchData(): string {
  dropProxy();
  const dataDir = newDataDir();
  process.env.DECK_DATA = dataDir;
  process.env.DECK_LOG_LEVEL ??= 'error';
  return dataDir;
}

/** Returns the cookie of a new session of the user, as signing in would. */
export async function cookieFor(username: string): Promise<string> {
  const user = await db().user.findUniqueOrThrow({ where: { username } });
  const token = randomBytes(24).toString('base64url');
  const expiresAt = new Date(Date.now() + 24 * 3_600_000);
  await db().session.create({ data: { id: token, token, userId: user.id, expiresAt } });
  const signature = createHmac('sha256', derivedKey('sign-in')).update(token).digest('base64');
  // The sweep also loads this file with baselines that have a fixed prefix.
  return `${cookies.cookiePrefix?.() ?? 'deck'}.session_token=${encodeURIComponent(`${token}.${signature}`)}`;
}

/** Starts the built server on the data directory, as `npm start` would serve it. */
export async function benchDeck(dataDir: string): Promise<Deck & { cookie: string }> {
  // The daily backup would start a minute into the measurement.
  const { DECK_DATABASE_URL = '', DECK_BACKUP_KEEP = '0' } = process.env;
  const deck = await startDeck({ dataDir, env: { DECK_DATABASE_URL, DECK_BACKUP_KEEP } });
  return Object.assign(deck, { cookie: await cookieFor(administrator.username) });
}
