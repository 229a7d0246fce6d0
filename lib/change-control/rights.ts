import 'server-only';
import { can, roleOn } from '@/lib/core/access';
import type { RoleName } from '@/lib/core/roles';
import { accessOf } from '@/lib/identity/auth/grants';
import { tokenActor } from '@/lib/identity/tokens/authenticate';
import type { Actor } from '@/lib/platform/audit/write';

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
