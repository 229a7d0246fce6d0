import 'server-only';
import { createHmac, timingSafeEqual } from 'node:crypto';
import { unescape as decode } from 'node:querystring';
import { env } from '@/lib/core/env';
import { singleton } from '@/lib/core/singleton';
import { derivedKey } from '@/lib/platform/secrets/seal';
import { restoreHold } from '@/lib/platform/settings/restore-hold';

interface SessionOptions {
  secret: string;
  /** In seconds. */
  session: { expiresIn: number; updateAge: number };
  advanced: { cookiePrefix: string; useSecureCookies: boolean };
}

const lastRestore = () => singleton('cookie-names', () => ({ at: '' }));

/** Call it before the first request. A restore happens only while Deck is stopped. */
export async function nameCookies(): Promise<void> {
  lastRestore().at = (await restoreHold())?.restoredAt ?? '';
}

/**
 * Returns the start of the sign-in cookies' names, which differs between Decks because all ports of a host share their
 * cookies. Standbys have the same key. So has a Deck that was restored from another's backup, but not the same restore.
 */
export const cookiePrefix = (): string => `deck-${derivedKey(`cookie-name:${lastRestore().at}`).slice(0, 8)}`;

/** Returns the auth library's options for sessions and their cookie. */
export const sessionOptions = (): SessionOptions => ({
  secret: derivedKey('sign-in'),
  session: { expiresIn: env().DECK_SESSION_HOURS * 3600, updateAge: 15 * 60 },
  advanced: { cookiePrefix: cookiePrefix(), useSecureCookies: env().DECK_URL.startsWith('https:') },
});

/** Returns the session token in a Cookie header, if it has the auth library's signature. */
export function signedToken(header: string | null, { secret, advanced }: SessionOptions): string | undefined {
  const start = `${advanced.useSecureCookies ? '__Secure-' : ''}${advanced.cookiePrefix}.session_token=`;
  const cookie = header?.split(/; */).find((each) => each.startsWith(start));
  if (!cookie) return undefined;
  const value = decode(cookie.slice(start.length));
  const [token = ''] = value.split('.');
  const given = Buffer.from(value);
  const signed = Buffer.from(`${token}.${createHmac('sha256', secret).update(token).digest('base64')}`);
  return given.length === signed.length && timingSafeEqual(given, signed) ? token : undefined;
}

/** Returns whether a session has neither expired nor become due for renewal. */
export const isFresh = (expiresAt: Date, { session }: SessionOptions): boolean =>
  expiresAt.getTime() - Date.now() > Math.max(0, session.expiresIn - session.updateAge) * 1000;
