import 'server-only';
import { cookies } from 'next/headers';
import { env } from '@/lib/core/env';
import { cookiePrefix } from '@/lib/identity/auth/session-cookie';
import { encryptFor, tryDecrypt } from './secrets';

/** How long a user has to finish a sign-in. */
export const SIGN_IN_MS = 10 * 60_000;

interface Cookie<T> {
  read(): Promise<T | undefined>;
  write(value: T): Promise<void>;
  clear(): Promise<void>;
}

/** An encrypted cookie that carries a value between the pages of one sign-in. */
export function signInCookie<T>(name: string): Cookie<T> {
  const fullName = () => `${cookiePrefix()}.${name}`;
  const set = async (text: string, maxAge: number) => {
    const secure = env().DECK_URL.startsWith('https:');
    (await cookies()).set(fullName(), text, {
      httpOnly: true,
      sameSite: 'lax',
      path: '/sign-in',
      secure,
      maxAge,
    });
  };
  return {
    async read() {
      const text = tryDecrypt('cookie', name, (await cookies()).get(fullName())?.value ?? '');
      const stored = text ? (JSON.parse(text) as { value: T; until: number }) : undefined;
      return stored && stored.until > Date.now() ? stored.value : undefined;
    },
    write(value) {
      const text = JSON.stringify({ value, until: Date.now() + SIGN_IN_MS });
      return set(encryptFor('cookie', name, text), SIGN_IN_MS / 1000);
    },
    clear: () => set('', 0),
  };
}
