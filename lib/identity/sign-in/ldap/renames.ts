import 'server-only';
import { isDeepStrictEqual } from 'node:util';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { providerNames } from '../providers';
import { type Connection, type Ldap, readEntry, search, withDirectory } from './connect';
import { bySubject, ID_REQUEST, subjectOf } from './people';

/** The permanent id of each group that has a role, by DN. It is stored with the settings, and learnt again after a save. */
type GroupIds = Record<string, string>;

async function findGroup(connection: Connection, dn: string, id: string | undefined) {
  const entry = await readEntry(connection, dn, ID_REQUEST);
  const filter = id && bySubject(id);
  if (entry || !filter) return entry && { dn, id: subjectOf(entry) };
  const { groupBase, userBase } = connection.config;
  const domain = /(?:^|,)\s*(dc=.*)$/i.exec(dn)?.[1];
  const base = groupBase || (domain && (await readEntry(connection, domain)) ? domain : userBase);
  const [moved] = await search(connection, base, { filter, attributes: ['1.1'] });
  return moved && { dn: moved.dn, id };
}

/** Updates the stored DN of each group that was renamed or moved, and returns the current settings. */
export async function followRenames(config: Ldap & { groupIds?: GroupIds }, actor: Actor): Promise<Ldap> {
  const groupIds: GroupIds = {};
  const renamed = new Map<string, string>();
  await withDirectory(config, async (connection) => {
    for (const dn of new Set(config.mappings.map(({ group }) => group))) {
      const knownId = config.groupIds?.[dn];
      const group = await findGroup(connection, dn, knownId);
      const id = group?.id ?? knownId;
      if (id) groupIds[group?.dn ?? dn] = id;
      if (group && group.dn !== dn) renamed.set(dn, group.dn);
    }
  });
  if (isDeepStrictEqual(groupIds, config.groupIds)) return config;
  const mappings = config.mappings.map((each) => ({ ...each, group: renamed.get(each.group) ?? each.group }));
  const { secret: _, ...stored } = config;
  await db().$transaction(async (tx) => {
    const data = { config: { ...stored, mappings, groupIds } };
    await tx.signInProvider.update({ where: { id: 'ldap' }, data });
    if (renamed.size === 0) return;
    await writeAudit(tx, actor, {
      action: 'sign-in.save',
      ...about('setting', 'ldap', providerNames.ldap),
      details: { changed: ['mappings'], groups: [...renamed].map(([from, to]) => `${from} → ${to}`) },
    });
  });
  return { ...config, mappings };
}
