import 'server-only';
import { headers } from 'next/headers';
import { notFound, redirect } from 'next/navigation';
import { cache } from 'react';
import { type Access, accessFrom, highestRole, roleOn } from '@/lib/core/access/access';
import { hasRole, type RoleName } from '@/lib/core/access/roles';
import { AppError } from '@/lib/core/errors/errors';
import type { Actor } from '@/lib/platform/audit/write';
import { hasDiskSpace } from '@/lib/platform/db/disk-space';
import { sessionRows } from '@/lib/platform/db/session-rows';
import { auth } from './auth';
import { signInUrl } from './return-url';
import { requireAnywhere } from './scope';
import { isFresh, sessionOptions, signedToken } from './session-cookie';

export interface SessionUser {
  id: string;
  /** Others may be signed in with the same account. */
  sessionId: string;
  name: string;
  /** The role on the cluster that the request is about. Otherwise the Deck-wide role, or viewer if there is none. */
  role: RoleName;
  access: Access;
}

async function readSession(token?: string): Promise<{ user: SessionUser; expiresAt: Date } | undefined> {
  const rows = token ? await sessionRows(token) : [];
  if (!rows[0]) return undefined;
  const { id, sessionId, username, name, role, expiresAt } = rows[0];
  const grants = rows.flatMap(({ clusterId, clusterRole }) =>
    clusterId && clusterRole ? { clusterId, role: clusterRole } : [],
  );
  const access = accessFrom([{ role }, ...grants]);
  return {
    user: { id, sessionId, name: username ?? name, role: access.deck ?? 'viewer', access },
    expiresAt,
  };
}

/** Has the auth library renew or end the request's session. Returns its token if it is still valid. */
async function renewedToken(): Promise<string | undefined> {
  const full = !hasDiskSpace();
  const session = await (await auth()).api
    .getSession({ headers: await headers(), query: { disableRefresh: full } })
    .catch((error) => {
      // An expired session cannot be deleted while the disk is full.
      if (full) return null;
      throw error;
    });
  return session?.session.token;
}

const presentedSession = async (): ReturnType<typeof readSession> =>
  readSession(signedToken((await headers()).get('cookie'), sessionOptions()));

/**
 * Returns the signed-in user, or undefined for a guest, an expired session or a disabled account. It does not renew the
 * session, because a page cannot renew the cookie with it.
 */
export const currentUser = cache(async (): Promise<SessionUser | undefined> => {
  const found = await presentedSession();
  return found && found.expiresAt.getTime() > Date.now() ? found.user : undefined;
});

/**
 * Returns the signed-in user of an action or route, and renews their session. Throws AUTH-REQUIRED for guests, and
 * AUTH-FORBIDDEN if they have the role on no cluster.
 */
export async function requireUser(needed: RoleName): Promise<SessionUser> {
  const found = await presentedSession();
  const needsRenewal = !found || !isFresh(found.expiresAt, sessionOptions());
  const user = (needsRenewal ? await readSession(await renewedToken()) : found)?.user;
  if (!user) {
    throw new AppError('AUTH-REQUIRED', { en: 'Sign in to continue.', zh: '请先登录。' });
  }
  requireAnywhere(user.access, needed);
  return user;
}

/** Returns the client's address: the connection's, or the last one appended by a configured proxy (server/preload.mjs). */
export async function requestAddress(): Promise<string | undefined> {
  const forwarded = (await headers()).get('x-forwarded-for');
  return forwarded?.split(',').at(-1)?.trim() || undefined;
}

/** Returns the actor for the current request's audit rows. */
export async function actorOf(user: SessionUser): Promise<Actor> {
  const address = await requestAddress();
  const { id, name, role, access } = user;
  return { userId: id, userName: name, role, access, ...(address ? { address } : {}) };
}

/** Returns the address of the sign-in page that leads back to the requested page (server/front.mjs). */
export async function signInPath(): Promise<string> {
  return signInUrl((await headers()).get('x-deck-page'));
}

type PageScope = 'any' | { clusterId: string | null } | Promise<{ clusterId: string }>;

/**
 * Returns the signed-in user of a page, with their role on the cluster in `scope` (pass the page's `params`).
 * Without a scope the role must be Deck-wide. With `any`, the page must filter what it shows by `user.access`.
 * Sends guests to the sign-in page and lower roles to a page that says so. A hidden cluster is "not found".
 */
export async function pageUser(needed: RoleName, scope?: PageScope): Promise<SessionUser> {
  const user = await currentUser();
  if (!user) redirect(await signInPath());
  if (scope === 'any') {
    if (!hasRole(highestRole(user.access), needed)) redirect(`/forbidden?needs=${needed}`);
    return user;
  }
  const role = roleOn(user.access, (await scope)?.clusterId);
  if (!role && scope) notFound();
  if (!role || !hasRole(role, needed)) redirect(`/forbidden?needs=${needed}${scope ? '' : '&on=deck'}`);
  return { ...user, role };
}
