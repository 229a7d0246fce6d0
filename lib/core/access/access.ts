import { AppError } from '@/lib/core/errors/errors';
import { hasRole, type RoleName, roleNames, roles } from './roles';

/** What a user or token may do. On a cluster, the higher of `deck` and the cluster's entry applies. */
export interface Access {
  /** The role on Deck itself and on every cluster. Absent if access is limited to the clusters below. */
  deck?: RoleName;
  /** Roles by cluster id. */
  clusters: Record<string, RoleName>;
}

/** The value of `User.role` for a user who has roles on single clusters only. */
export const NO_ROLE = 'none';

/** Access to everything, for work that Deck does by itself. */
export const fullAccess: Access = { deck: 'administrator', clusters: {} };

/** Returns a stored value as a role, or undefined if it is none. */
export const asRole = (value: unknown): RoleName | undefined => roles.find((role) => role === value);

const highest = (held: unknown[]) => roles.findLast((role) => held.includes(role));
const lower = (a: RoleName, b: RoleName) => (hasRole(a, b) ? b : a);

/** Returns the role on a cluster, or the Deck-wide role if no cluster is given. */
export function roleOn(access: Access, clusterId?: string | null): RoleName | undefined {
  return highest([access.deck, clusterId && access.clusters[clusterId]]);
}

/** Returns the highest role held anywhere. A user without any cluster counts as a viewer of nothing. */
export const highestRole = (access: Access): RoleName =>
  highest([access.deck, ...Object.values(access.clusters)]) ?? 'viewer';

/** Returns whether the role on a cluster, or the Deck-wide role if no cluster is given, is at least `needed`. */
export const can = (access: Access, needed: RoleName, clusterId?: string | null): boolean =>
  hasRole(roleOn(access, clusterId) ?? NO_ROLE, needed);

/** The error for a hidden item. Users with limited access get it for missing items too, so the two look alike. */
export const notVisible = (): AppError =>
  new AppError('NOT-FOUND', {
    en: 'This item does not exist, or you do not have access to it.',
    zh: '该对象不存在，或您无权访问。',
    isHidden: true,
  });

export const isNotVisible = ({ detail }: AppError): boolean => detail.isHidden === true;

/** The error for a role that is too low. Without `held`, the user has roles on single clusters only. */
export function roleTooLow(needed: RoleName, held: RoleName | undefined): AppError {
  const { zh } = roleNames[needed];
  return new AppError(
    'AUTH-FORBIDDEN',
    held
      ? {
          en: `This action requires the ${needed} role. Your role is ${held}.`,
          zh: `此操作需要“${zh}”角色，您的角色是“${roleNames[held].zh}”。`,
        }
      : {
          en: `This action requires the ${needed} role on all clusters.`,
          zh: `此操作需要对所有集群具有“${zh}”角色。`,
        },
  );
}

/**
 * Returns the role on a cluster. Throws NOT-FOUND if the cluster is hidden and AUTH-FORBIDDEN if the role is too low.
 * Pass null for a row that is missing or belongs to no cluster: only Deck-wide roles see those.
 */
export function requireOn(access: Access, needed: RoleName, clusterId: string | null): RoleName {
  const role = roleOn(access, clusterId);
  if (!role) throw notVisible();
  if (!hasRole(role, needed)) throw roleTooLow(needed, role);
  return role;
}

/** Returns the Deck-wide role. Throws AUTH-FORBIDDEN if it is too low. */
export function requireOnDeck({ deck }: Access, needed: RoleName): RoleName {
  if (!deck || !hasRole(deck, needed)) throw roleTooLow(needed, deck);
  return deck;
}

/** Returns a Prisma filter for a cluster id column, as in `where: { clusterId: visibleClusters(access) }`. Undefined matches all rows. */
export function visibleClusters(access: Access, needed: RoleName = 'viewer'): { in: string[] } | undefined {
  if (can(access, needed)) return undefined;
  return { in: Object.keys(access.clusters).filter((id) => can(access, needed, id)) };
}

/** Like `visibleClusters`, narrowed to the cluster that a request asks for. A hidden cluster matches nothing. */
export function wantedClusters(access: Access, wanted: string | undefined): { in: string[] } | undefined {
  if (!wanted) return visibleClusters(access);
  return { in: can(access, 'viewer', wanted) ? [wanted] : [] };
}

/** Returns the part of `access` that a token may use: at most its role, and only its clusters if it lists any. */
export function narrowAccess(
  access: Access,
  limit: { role: RoleName; clusterIds?: readonly string[] | null | undefined },
): Access {
  const clusters = (limit.clusterIds ?? Object.keys(access.clusters)).flatMap((id) => {
    const role = roleOn(access, id);
    return role ? [[id, lower(role, limit.role)] as const] : [];
  });
  const deck = access.deck && !limit.clusterIds ? { deck: lower(access.deck, limit.role) } : {};
  return { ...deck, clusters: Object.fromEntries(clusters) };
}

/** Combines roles, such as those of a user's directory groups. An entry without a cluster is Deck-wide. */
export function accessFrom(grants: { role: string; clusterId?: string | null | undefined }[]): Access {
  const on = (id: string | undefined) =>
    highest(grants.filter(({ clusterId }) => (clusterId ?? undefined) === id).map(({ role }) => role));
  const deck = on(undefined);
  const clusters = grants.flatMap(({ clusterId }) => {
    const role = clusterId ? on(clusterId) : undefined;
    return clusterId && role ? [[clusterId, role] as const] : [];
  });
  return { ...(deck && { deck }), clusters: Object.fromEntries(clusters) };
}
