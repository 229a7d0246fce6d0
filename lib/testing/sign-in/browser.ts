import { randomUUID } from 'node:crypto';
import { whileSignedIn } from '@/lib/identity/auth/streams';
import { tokenActor } from '@/lib/identity/tokens/authenticate';
import { db } from '@/lib/platform/db/client';

/** The cookies of the browser that the test simulates. */
export const jar = new Map<string, string>();

/** Stands in for `next/headers`: `vi.mock('next/headers', () => import('@/lib/testing/sign-in/browser').then((m) => m.nextHeaders))`. */
export const nextHeaders = {
  headers: async () => new Headers({ 'x-forwarded-for': '10.1.1.1' }),
  cookies: async () => ({
    get: (name: string) => (jar.has(name) ? { value: jar.get(name) } : undefined),
    set: (name: string, value: string) => jar.set(name, value),
  }),
};

/** Returns a promise's result, or its error code. */
export const orCode = <T>(promise: Promise<T>): Promise<T | string> =>
  promise.catch((error: Error & { code?: string }) => error.code ?? String(error));

export const userNamed = (username: string) => db().user.findUniqueOrThrow({ where: { username } });

export const sessionsOf = (username: string): Promise<number> =>
  db().session.count({ where: { user: { username } } });

/**
 * Creates an API token and opens a stream for a signed-in user. Returns a function that lists which of session, stream
 * and token they still have. A token that is not revoked but does not work is a `paused token`.
 */
export async function equip(username: string): Promise<() => Promise<string[]>> {
  const { id } = await userNamed(username);
  const stream = whileSignedIn({ id, sessionId: 'tab' });
  const data = { ownerId: id, name: 'script', hash: randomUUID(), role: 'viewer', expiresAt: new Date(4e12) };
  const token = await db().apiToken.create({ data });
  const tokenState = async () => ((await tokenActor(token.id)) ? 'token' : 'paused token');
  return async () => [
    ...((await sessionsOf(username)) > 0 ? ['session'] : []),
    ...(stream.aborted ? [] : ['stream']),
    ...((await db().apiToken.count({ where: { id: token.id, revokedAt: null } })) > 0
      ? [await tokenState()]
      : []),
  ];
}
