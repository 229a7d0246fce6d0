import { PresenceFilter } from 'ldapts';
import { roleNames } from '@/lib/core/access/roles';
import { findingOf } from '@/lib/core/errors/errors';
import { finding } from '@/lib/core/findings/make-finding';
import { show } from '@/lib/core/show';
import { mappingsFor } from '../mapping';
import { type TestReport, tryStep } from '../report';
import { noMemberOf, noUsersVisible } from './check';
import { type Connection, type Ldap, readEntry, search, serverUrls, withServer } from './connect';
import { isWithin } from './dn';
import { groupReader } from './groups';
import { findByName, findPeople } from './people';

async function testGroup(connection: Connection, group: string, { findings }: TestReport): Promise<void> {
  const { groupBase } = connection.config;
  if (!(await readEntry(connection, group)))
    findings.push(
      finding.warning('LDAP-GROUP', {
        en: `The group ${show(group)} does not exist, or the bind account has no permission to read it.`,
        zh: `用户组 ${show(group)} 不存在，或绑定账户无权读取。`,
      }),
    );
  else if (groupBase && !isWithin(group, groupBase))
    findings.push(
      finding.warning('LDAP-GROUP', {
        en: `The group ${show(group)} is outside the group base DN, so Deck will not find its members.`,
        zh: `用户组 ${show(group)} 不在用户组 Base DN 之下，Deck 查不到其成员。`,
        remedy: {
          en: 'Set “Group base DN” to a DN that contains every group with a role.',
          zh: '请将“用户组 Base DN”改为包含所有已分配角色的用户组的 DN。',
        },
      }),
    );
  else if (/^cn=Domain Users,/i.test(group))
    findings.push(
      finding.warning('LDAP-GROUP', {
        en: 'Domain Users does not list its members, so its role will reach almost no one.',
        zh: 'Domain Users 不会列出其成员，因此其角色几乎不会对任何人生效。',
        remedy: {
          en: 'Assign the role to a group that is not the users’ primary group.',
          zh: '请将角色分配给用户主要组以外的用户组。',
        },
      }),
    );
}

async function testSettings(connection: Connection, report: TestReport): Promise<void> {
  const { groupBase, mappings, nameAttribute } = connection.config;
  const people = await findPeople(connection);
  if (people.length === 0) throw noUsersVisible(connection.config);
  report.passed.push({ en: 'The bind account can read users.', zh: '绑定账户可以读取用户。' });
  if (people.every(({ name }) => name === ''))
    report.findings.push(
      finding.warning('LDAP-NAME-ATTRIBUTE', {
        en: `The users that Deck sampled from the directory have no ${nameAttribute} attribute.`,
        zh: `Deck 查到的前几个用户没有 ${nameAttribute} 属性。`,
        remedy: {
          en: 'Use sAMAccountName for Active Directory, and uid for most other directories.',
          zh: 'Active Directory 请使用 sAMAccountName，其他目录服务通常使用 uid。',
        },
      }),
    );
  if (groupBase) await search(connection, groupBase, { scope: 'base', attributes: ['1.1'] });
  else if ((await findPeople(connection, new PresenceFilter({ attribute: 'memberOf' }))).length === 0)
    report.findings.push({ ...findingOf(noMemberOf()), severity: 'warning' });
  for (const group of new Set(mappings.map((mapping) => mapping.group)))
    await testGroup(connection, group, report);
}

async function testUser(connection: Connection, typed: string, report: TestReport): Promise<void> {
  const name = show(typed);
  const [person, other] = await findByName(connection, typed);
  const { findings } = report;
  if (!person || other) {
    const { nameAttribute } = connection.config;
    findings.push(
      other
        ? finding.error('LDAP-USER', {
            en: `More than one user is named ${name}, so none of them can sign in. Narrow the user base DN or the user filter.`,
            zh: `有多个用户都名为 ${name}，因此他们均无法登录。请缩小用户 Base DN 或用户过滤器的范围。`,
            seen: `${person?.dn}\n${other.dn}`,
          })
        : finding.error('LDAP-USER', {
            en: `No user has ${nameAttribute}=${name}. Check the user base DN, the user filter and the user name attribute.`,
            zh: `没有 ${nameAttribute}=${name} 的用户。请检查用户 Base DN、用户过滤器和用户名属性。`,
          }),
    );
    return;
  }
  report.passed.push({ en: `Found ${person.dn}.`, zh: `已找到 ${person.dn}。` });
  report.groups = await groupReader(connection)(person);
  const applied = mappingsFor('ldap', connection.config.mappings, report.groups);
  for (const { group, role } of applied)
    report.passed.push({
      en: `${name} gets the ${role} role as a member of the group ${group}.`,
      zh: `${name} 通过 ${group} 获得“${roleNames[role].zh}”角色。`,
    });
  if (person.disabled)
    findings.push(
      finding.error('LDAP-USER', {
        en: `The account of ${name} is disabled or has expired in the directory.`,
        zh: `${name} 的账户在目录中已停用或已过期。`,
      }),
    );
  if (applied.length === 0)
    findings.push(
      finding.error('SIGN-IN-NO-ROLE', {
        en: `${name} cannot sign in, because none of this user’s groups has a role in Deck.`,
        zh: `${name} 不属于任何已分配角色的用户组，无法登录。`,
        remedy: {
          en: 'Assign a Deck role to one of the user’s groups. If Deck did not find all of the user’s groups, enter or correct the group base DN.',
          zh: '请为该用户所属的某个组分配角色。如果列出的用户组不全，请填写或更正用户组 Base DN。',
        },
      }),
    );
}

/** Tests every server, and on the first one that works, the searches and the groups of `user`. */
export async function diagnoseLdap(config: Ldap, user?: string): Promise<TestReport> {
  const report: TestReport = { passed: [], findings: [] };
  let searched = false;
  for (const url of serverUrls(config)) {
    await tryStep(report, () =>
      withServer(url, config, async (connection) => {
        report.passed.push({
          en: `${url} has a trusted certificate and accepts the bind account.`,
          zh: `${url} 的证书可信，绑定成功。`,
        });
        if (searched) return;
        searched = true;
        await testSettings(connection, report);
        if (user) await testUser(connection, user, report);
      }),
    );
    if (report.findings.some(({ rule }) => rule === 'LDAP-BIND')) break;
  }
  return report;
}
