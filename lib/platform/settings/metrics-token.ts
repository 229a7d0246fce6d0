import 'server-only';
import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { z } from 'zod';
import { type Actor, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { storedSetting, storeSetting } from './store';

const key = 'metrics-token';
const Stored = z.object({ sha256: z.string() });

/** The token has 256 random bits, so an unsalted hash is safe. */
const hashOf = (token: string) => createHash('sha256').update(token).digest();

/** Returns whether `/metrics` is served at all. */
export async function hasMetricsToken(): Promise<boolean> {
  return Stored.safeParse(await storedSetting(key)).success;
}

/** Returns the token of a request, from its Authorization header or its query. */
export function presentedToken(authorization: string | null | undefined, url: string): string | undefined {
  const [, bearer] = /^Bearer\s+(\S+)$/i.exec(authorization ?? '') ?? [];
  return bearer ?? new URLSearchParams(url.split('?')[1]).get('token') ?? undefined;
}

/** Returns whether a token is the one of a stored setting. Compares in constant time. */
export function matchesMetricsToken(setting: unknown, token: string | undefined): boolean {
  const hash = Stored.safeParse(setting).data?.sha256;
  return (
    hash !== undefined && token !== undefined && timingSafeEqual(Buffer.from(hash, 'hex'), hashOf(token))
  );
}

/** Returns whether a token is the current one. */
export async function isMetricsToken(token: string | undefined): Promise<boolean> {
  return matchesMetricsToken(await storedSetting(key), token);
}

/** Creates and returns a new token for `/metrics`, revoking the previous one. Only its hash is stored. */
export async function createMetricsToken(actor: Actor): Promise<string> {
  const token = randomBytes(32).toString('base64url');
  await storeSetting(key, { sha256: hashOf(token).toString('hex') }, actor);
  return token;
}

/** Turns `/metrics` off. */
export async function removeMetricsToken(actor: Actor): Promise<void> {
  await db().$transaction(async (tx) => {
    await tx.setting.deleteMany({ where: { key } });
    await writeAudit(tx, actor, { action: 'setting.metrics-off', objectType: 'setting', objectName: key });
  });
}
