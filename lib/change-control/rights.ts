import 'server-only';
import type { Actor } from '@/lib/audit/write';
import { db } from '@/lib/db/client';
import { hasRole, type RoleName } from '@/lib/roles';

/** Returns the actor with the role it has on the cluster now, if that is at least `needed`. */
export async function withRole(
  actor: Actor,
  _clusterId: string,
  needed: RoleName,
): Promise<Actor | undefined> {
  const user = actor.userId ? await db().user.findUnique({ where: { id: actor.userId } }) : null;
  if (!user || user.disabledAt || !hasRole(user.role, needed)) return undefined;
  return { ...actor, role: user.role as RoleName };
}
