import 'server-only';
import { can, roleOn } from '@/lib/core/access/access';
import type { RoleName } from '@/lib/core/access/roles';
import type { AppError } from '@/lib/core/errors/errors';
import { accessOf } from '@/lib/identity/auth/grants';
import { tokenActor } from '@/lib/identity/tokens/authenticate';
import type { Actor } from '@/lib/platform/audit/write';
import type { Tx } from '@/lib/platform/db/client';
import { tokenExpires } from './errors';

/** Returns who an actor is, without permissions: those are looked up again when they matter. */
export const identityOf = ({ userId, userName, token, address }: Actor): Actor => ({
  userId,
  userName,
  token,
  address,
});

/** Returns the actor with the permissions that its user or token has now, if they include `needed` on the cluster. */
export async function withRole(
  actor: Actor,
  clusterId: string,
  needed: RoleName,
): Promise<Actor | undefined> {
  if (!actor.userId) return undefined;
  const access = actor.token ? (await tokenActor(actor.token.id))?.access : await accessOf(actor.userId);
  if (!access || !can(access, needed, clusterId)) return undefined;
  return { ...actor, access, role: roleOn(access, clusterId) };
}

/** Returns CHANGE-TOKEN-EXPIRES if the actor's token will have expired at a start time. */
export async function expiryBefore(
  client: Tx,
  { token }: Actor,
  startAt: Date | null | undefined,
): Promise<AppError | undefined> {
  if (!token || !startAt) return undefined;
  const expires = await client.apiToken.count({ where: { id: token.id, expiresAt: { lte: startAt } } });
  return expires > 0 ? tokenExpires(token.name) : undefined;
}
