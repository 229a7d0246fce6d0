import { type Access, accessFrom } from '@/lib/core/access/access';
import { normalDn } from './ldap/dn';
import type { Mapping, ProviderId } from './schemas';

/** Returns the mappings that apply to a member of these groups. */
export function mappingsFor(source: ProviderId, mappings: Mapping[], groups: string[]): Mapping[] {
  const normal = source === 'ldap' ? normalDn : (name: string) => name;
  const held = new Set(groups.map(normal));
  return mappings.filter(({ group }) => held.has(normal(group)));
}

/** Returns the access that these groups give, or undefined if none of them is mapped. */
export function accessFor(source: ProviderId, mappings: Mapping[], groups: string[]): Access | undefined {
  const grants = mappingsFor(source, mappings, groups).flatMap(({ role, clusterIds }) =>
    (clusterIds ?? [null]).map((clusterId) => ({ role, clusterId })),
  );
  return grants.length > 0 ? accessFrom(grants) : undefined;
}
