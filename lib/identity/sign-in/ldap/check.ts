import { AppError } from '@/lib/core/errors/errors';
import { show } from '@/lib/core/show';
import type { Checked, KnownUser } from '../identities';
import { accessFor, mappingsFor } from '../mapping';
import { withAdvice } from '../symptoms';
import { bindEvidence, type Connection, type Ldap, readEntry, valuesOf, withDirectory } from './connect';
import { groupReader, MEMBER_ATTRIBUTES, memberFilter } from './groups';
import { findBySubject, findPeople, type Person } from './people';

export const noUsersVisible = (config: Ldap): AppError =>
  withAdvice(
    new AppError('LDAP-NO-USERS', {
      en: 'The LDAP search found no users under the user base DN.',
      zh: '在用户 Base DN 下查不到任何用户。',
      remedy: {
        en: 'Check the user base DN and the user filter. Also check that the bind account may read users.',
        zh: '请检查用户 Base DN 和用户过滤器，并确认绑定账户有权读取用户。',
      },
    }),
    bindEvidence(config),
  );

export const noMemberOf = (): AppError =>
  new AppError('LDAP-MEMBEROF', {
    en: 'The directory does not show users’ groups in the memberOf attribute.',
    zh: '目录服务未通过 memberOf 属性返回用户所属的组。',
    remedy: {
      en: 'Fill in “Group base DN”, so that Deck searches the groups instead. Or let the bind account read memberOf. OpenLDAP needs the memberof overlay on every server.',
      zh: '请填写“用户组 Base DN”，让 Deck 改为查询用户组；或允许绑定账户读取 memberOf。OpenLDAP 须在每台服务器上启用 memberof overlay。',
    },
  });

const groupLost = (dn: string): AppError =>
  new AppError('LDAP-GROUP-LOST', {
    en: `Deck can no longer find the group ${show(dn)} or read its members, so their access is paused.`,
    zh: `Deck 已找不到用户组 ${show(dn)} 或无法读取其成员，这些成员的访问权限已暂停。`,
    remedy: {
      en: 'Restore the group or the bind account’s permission to read it, or correct its DN in the Sign-in settings. If the group is no longer needed, remove its role there.',
      zh: '请恢复该用户组或绑定账户对它的读取权限，或在登录设置中更正其 DN。如果不再需要该组，请在登录设置中删除其角色。',
    },
  });

interface Outcome {
  results: Checked[];
  /** Why some results are in doubt. */
  failure?: AppError;
}

/** A directory leaves out what it hides, and reports success. So the user's former groups must confirm that they left. */
async function doubtAbout(
  connection: Connection,
  user: KnownUser,
  person: Person,
  groups: string[],
): Promise<{ checked: Checked; failure: AppError } | undefined> {
  const { mappings, groupBase } = connection.config;
  if (!groupBase && groups.length === 0)
    for (const dn of user.groups)
      if (await readEntry(connection, dn, { filter: memberFilter(person.dn) }))
        return { checked: { user, groups: user.groups, confirmed: false }, failure: noMemberOf() };
  for (const { group } of mappingsFor('ldap', mappings, user.groups)) {
    const needsMembers = groupBase !== '' && groups.length === 0;
    const attributes = needsMembers ? ['objectClass', ...MEMBER_ATTRIBUTES] : ['1.1'];
    const entry = await readEntry(connection, group, { attributes });
    // Unlike other kinds of group, these two cannot be empty.
    const hidesMembers =
      entry &&
      valuesOf(entry, 'objectClass').some((name) => /^groupOf(Unique)?Names$/i.test(String(name))) &&
      MEMBER_ATTRIBUTES.every((name) => valuesOf(entry, name).length === 0);
    if (!entry || hidesMembers) return { checked: { user, lost: 'group-lost' }, failure: groupLost(group) };
  }
  return undefined;
}

/** Looks the users up. A failed search throws, so a directory that breaks halfway removes nobody. */
export function checkInDirectory(config: Ldap, users: KnownUser[]): Promise<Outcome> {
  return withDirectory(config, async (connection) => {
    const groupsOf = groupReader(connection);
    const outcome: Outcome = { results: [] };
    for (const user of users) {
      const person = await findBySubject(connection, user.subject, user.name);
      if (!person || person.disabled) {
        outcome.results.push({ user, lost: person ? 'disabled' : 'removed' });
        continue;
      }
      const groups = await groupsOf(person);
      const hasAccess = accessFor('ldap', config.mappings, groups);
      const doubt = hasAccess ? undefined : await doubtAbout(connection, user, person, groups);
      outcome.results.push(doubt?.checked ?? { user, groups, confirmed: true });
      outcome.failure ??= doubt?.failure;
    }
    // A bind account that lost its permissions sees an empty directory.
    const missing = outcome.results.filter((result) => 'lost' in result);
    if (missing.length > 1 && (await findPeople(connection)).length === 0) throw noUsersVisible(config);
    return outcome;
  });
}
