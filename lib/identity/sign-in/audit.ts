import 'server-only';
import { isAppError } from '@/lib/core/errors/errors';
import { requestAddress } from '@/lib/identity/auth/session';
import { type Actor, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { providerNames } from './providers';
import type { ProviderId } from './schemas';

/** Returns the actor for someone who has no session yet. */
export async function visitor(userName: string, userId?: string): Promise<Actor> {
  const address = await requestAddress();
  return { userName: userName.slice(0, 100), ...(userId && { userId }), ...(address && { address }) };
}

/** Returns the name of a user's sign-in method for the audit, or undefined for a local user. */
export const methodOf = (source: string): string | undefined => providerNames[source as ProviderId];

/** Records a sign-in that ended with `error`. */
export async function auditRefusal(
  name: string,
  source: string,
  error: unknown,
  details: Record<string, unknown> = {},
): Promise<void> {
  const user = await db().user.findFirst({ where: { username: name.toLowerCase(), source } });
  await writeAudit(db(), await visitor(name, user?.id), {
    action: 'session.sign-in',
    outcome: 'refused',
    details: {
      method: methodOf(source),
      ...(isAppError(error) && { code: error.code, reason: error.text }),
      ...details,
    },
  });
}
