import { type Filter, OrFilter } from 'ldapts';
import pMap from 'p-map';
import { type Connection, readEntry, search, valuesOf } from './connect';
import { normalDn } from './dn';
import { equals, type Person } from './people';

const MAX_LEVELS = 20;
export const MEMBER_ATTRIBUTES = ['member', 'uniqueMember'];

/** Matches the groups that list a DN, or a user's name, as a member. */
export const memberFilter = (dn: string, name?: string): Filter =>
  new OrFilter({
    filters: [
      ...MEMBER_ATTRIBUTES.map((attribute) => equals(attribute, dn)),
      ...(name ? [equals('memberUid', name)] : []),
    ],
  });

/** Returns a function that lists the DNs of a user's groups, including nested ones. It reads each group once. */
export function groupReader(connection: Connection): (person: Person) => Promise<string[]> {
  const { groupBase } = connection.config;
  const searchGroups = async (dn: string, name?: string) => {
    const entries = await search(connection, groupBase, {
      filter: memberFilter(dn, name),
      attributes: ['1.1'],
    });
    return entries.map((entry) => entry.dn);
  };
  const readParents = async (dn: string) => {
    if (groupBase) return searchGroups(dn);
    const entry = await readEntry(connection, dn, { attributes: ['memberOf'] });
    return entry ? valuesOf(entry, 'memberOf').map(String) : [];
  };
  const parents = new Map<string, string[]>();
  const parentsOf = async (dn: string) => {
    const found = parents.get(dn) ?? (await readParents(dn));
    parents.set(dn, found);
    return found;
  };
  return async (person) => {
    const groups = new Map<string, string>();
    let level = groupBase ? await searchGroups(person.dn, person.name) : person.memberOf;
    for (let depth = 0; depth < MAX_LEVELS && level.length > 0; depth++) {
      const unseen = [...new Set(level)].filter((dn) => !groups.has(normalDn(dn)));
      for (const dn of unseen) groups.set(normalDn(dn), dn);
      level = (await pMap(unseen, parentsOf, { concurrency: 8 })).flat();
    }
    return [...groups.values()].sort();
  };
}
