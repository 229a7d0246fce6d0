import 'server-only';
import { prismaAdapter } from 'better-auth/adapters/prisma';
import { APIError, createAuthEndpoint } from 'better-auth/api';
import { setSessionCookie } from 'better-auth/cookies';
import { hashPassword, verifyPassword } from 'better-auth/crypto';
import { betterAuth } from 'better-auth/minimal';
import { nextCookies } from 'better-auth/next-js';
import { username } from 'better-auth/plugins/username';
import { z } from 'zod';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { env } from '@/lib/core/env';
import { databaseProvider, db } from '@/lib/platform/db/client';
import { UserName } from './password';
import { passwordRules } from './password-rules';
import { sessionOptions } from './session-cookie';

/** A disabled account gets no session. */
async function mayBegin({ userId }: { userId: string }): Promise<boolean> {
  return (await db().user.count({ where: { id: userId, disabledAt: null } })) > 0;
}

/** Starts a session for a user whom lib/identity/sign-in has authenticated. Like every endpoint of the library, it has no HTTP route. */
const beginSession = createAuthEndpoint(
  '/begin-session',
  { method: 'POST', body: z.object({ userId: z.string() }), metadata: { SERVER_ONLY: true } },
  async (context) => {
    const { internalAdapter } = context.context;
    const user = await internalAdapter.findUserById(context.body.userId);
    const session = user && (await internalAdapter.createSession(user.id));
    if (!user || !session) throw new APIError('UNAUTHORIZED');
    await setSessionCookie(context, { session, user });
  },
);

export function buildAuth() {
  // A hash takes a tenth of a second of CPU time. Many at once would slow down signed-in users.
  const withLock = keyedMutex();
  return betterAuth({
    appName: 'DolphinDB Deck',
    baseURL: env().DECK_URL,
    ...sessionOptions(),
    database: prismaAdapter(db(), { provider: databaseProvider(), transaction: false }),
    emailAndPassword: {
      enabled: true,
      disableSignUp: true,
      minPasswordLength: passwordRules.min,
      maxPasswordLength: passwordRules.max,
      password: {
        hash: (password) => withLock('hash', () => hashPassword(password)),
        verify: (given) => withLock('hash', () => verifyPassword(given)),
      },
    },
    databaseHooks: { session: { create: { before: mayBegin } } },
    user: {
      additionalFields: {
        role: { type: 'string', input: false },
        disabledAt: { type: 'date', required: false, input: false },
      },
    },
    // Deck never mounts the library's HTTP routes; its own throttle (throttle.ts) covers the sign-in action.
    rateLimit: { enabled: false },
    telemetry: { enabled: false },
    plugins: [
      username({
        minUsernameLength: 2,
        maxUsernameLength: 40,
        usernameValidator: (name) => UserName.safeParse(name).success,
      }),
      { id: 'begin-session', endpoints: { beginSession } },
      nextCookies(),
    ],
  });
}
