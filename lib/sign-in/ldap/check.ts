import { AppError } from '@/lib/errors';
import type { Checked, KnownUser } from '../identities';
import { type Ldap, withDirectory } from './connect';
import { groupReader } from './groups';
import { findBySubject, findPeople } from './people';

export const noUsersVisible = (): AppError =>
  new AppError('LDAP-NO-USERS', {
    en: 'The LDAP search found no users under the user base DN.',
    zh: '在用户 Base DN 下查不到任何用户。',
    remedy: {
      en: 'Check the user base DN and the user filter. Also check that the bind account may read users.',
      zh: '请检查用户 Base DN 和用户过滤器，并确认绑定账户有权读取用户。',
    },
  });

/** Looks the users up. Any failure throws, so a directory that breaks halfway removes nobody. */
export function checkInDirectory(config: Ldap, users: KnownUser[]): Promise<Checked[]> {
  return withDirectory(config, async (connection) => {
    const groupsOf = groupReader(connection);
    const results: Checked[] = [];
    for (const user of users) {
      const person = await findBySubject(connection, user.subject, user.name);
      if (!person || person.disabled) results.push({ user, lost: person ? 'disabled' : 'removed' });
      else results.push({ user, groups: await groupsOf(person), confirmed: true });
    }
    // A bind account that lost its permissions sees an empty directory.
    const missing = results.filter((result) => 'lost' in result);
    if (missing.length > 1 && (await findPeople(connection)).length === 0) throw noUsersVisible();
    return results;
  });
}
