import { randomInt, timingSafeEqual } from 'node:crypto';
import { createOTP } from '@better-auth/utils/otp';
import { sha256 } from '@/lib/core/hashes/sha256';

const STEP_MS = 30_000;
/** 32 characters, without I, O, 0 and 1. */
const ALPHABET = 'ABCDEFGHJKLMNPQRSTUVWXYZ23456789';

export const randomText = (length: number): string =>
  Array.from({ length }, () => ALPHABET[randomInt(ALPHABET.length)]).join('');

/** Accepts spaces, dashes, lower case and the full-width characters of a Chinese input method. */
const plain = (code: string) => code.normalize('NFKC').replace(/[\s-]/g, '').toUpperCase();

export const isAuthenticatorCode = (code: string): boolean => /^\d{6}$/.test(plain(code));

/** Tells a mistyped recovery code from a mistyped code of the app. */
export const hasLetters = (code: string): boolean => /[A-Z]/.test(plain(code));

/** Returns the time step to which a code belongs (RFC 6238). The clocks may differ by one step. */
export async function stepOf(secret: string, code: string): Promise<number | undefined> {
  if (!isAuthenticatorCode(code)) return undefined;
  const now = Math.floor(Date.now() / STEP_MS);
  for (const step of [now + 1, now, now - 1]) {
    const expected = await createOTP(secret).hotp(step);
    if (timingSafeEqual(Buffer.from(expected), Buffer.from(plain(code)))) return step;
  }
  return undefined;
}

/** A code has 80 random bits, so a fast hash is safe. It needs no key, so the codes outlive a lost key file. */
export const recoveryHash = (userId: string, code: string): string => sha256(`${userId}:${plain(code)}`);

export const newRecoveryCodes = (): string[] =>
  Array.from({ length: 10 }, () => Array.from({ length: 4 }, () => randomText(4)).join('-'));
