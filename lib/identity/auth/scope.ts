import 'server-only';
import { type Access, highestRole, requireOn, requireOnDeck, roleTooLow } from '@/lib/core/access/access';
import { hasRole, type RoleName } from '@/lib/core/access/roles';
import { db } from '@/lib/platform/db/client';

/**
 * Where a handler needs its role. By default, that is the input's `clusterId`, else the cluster of its `runId`, else Deck-wide.
 * - `deck`: Deck-wide, even if the input names a cluster.
 * - `any`: on at least one cluster. The handler must filter what it returns by `user.access`.
 * - A function returns the cluster, or null for a row that is missing or belongs to no cluster.
 */
export type Scope<I> = 'deck' | 'any' | ((input: I) => string | null | Promise<string | null>);

/** Returns the cluster of a run, or null if there is no such run. */
export async function clusterOfRun(runId: string): Promise<string | null> {
  const run = await db().run.findUnique({ where: { id: runId }, select: { clusterId: true } });
  return run?.clusterId ?? null;
}

/** Returns the cluster that a request with this input is about, or null. */
export async function clusterOf<I>(input: I, scope?: Scope<I>): Promise<string | null> {
  if (typeof scope === 'function') return scope(input);
  const { clusterId, runId } = (input ?? {}) as { clusterId?: unknown; runId?: unknown };
  if (typeof clusterId === 'string') return clusterId;
  return typeof runId === 'string' ? clusterOfRun(runId) : null;
}

/** Returns the highest role held anywhere. Throws AUTH-FORBIDDEN if it is too low. */
export function requireAnywhere(access: Access, needed: RoleName): RoleName {
  const role = highestRole(access);
  if (!hasRole(role, needed)) throw roleTooLow(needed, role);
  return role;
}

/** Returns the role that applies to a request with this input. Throws NOT-FOUND and AUTH-FORBIDDEN. */
export async function authorize<I>(
  access: Access,
  needed: RoleName,
  input: I,
  scope?: Scope<I>,
): Promise<RoleName> {
  if (scope === 'deck') return requireOnDeck(access, needed);
  if (scope === 'any') {
    requireAnywhere(access, needed);
    // A role on one cluster must not unlock anything on another.
    return access.deck ?? 'viewer';
  }
  if (scope) return requireOn(access, needed, await scope(input));
  const { clusterId, runId } = (input ?? {}) as { clusterId?: unknown; runId?: unknown };
  if (typeof clusterId === 'string') return requireOn(access, needed, clusterId);
  if (typeof runId === 'string') return requireOn(access, needed, await clusterOfRun(runId));
  return requireOnDeck(access, needed);
}
