import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { type AccountRight, serverAccounts, serverGroups } from '@/lib/protocols/dolphindb/accounts';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';

/** The account that Deck signs in with. */
export interface OwnAccount {
  name: string;
  /** Including those of its groups. Absent for `admin`, the only account that starts with every permission. */
  rights?: AccountRight[] | undefined;
}

/** What a restore or drill does in one database. */
export interface Use {
  database: string;
  /** Absent if the database will be created. */
  owner?: string | undefined;
  /** The live tables that it renames or copies. */
  replaces: string[];
  drops: boolean;
}

/** Call on the leader. */
export async function ownAccount(session: DdbSession, name: string): Promise<OwnAccount> {
  const own =
    name === 'admin' ? undefined : (await serverAccounts(session)).find((each) => each.name === name);
  if (!own) return { name };
  const groups = (await serverGroups(session)).filter((group) => own.groups.includes(group.name));
  return { name, rights: [own, ...groups].flatMap(({ rights }) => rights) };
}

const covers = (pattern: string, object: string): boolean =>
  pattern.endsWith('*') ? object.startsWith(pattern.slice(0, -1)) : pattern === object;

/** Follows section 5.1 of https://docs.dolphindb.cn/zh/tutorials/ACL_and_Security.html. A denial beats a grant. */
function missingRights(
  { name, rights = [] }: OwnAccount,
  { database, owner, replaces, drops }: Use,
): string[] {
  const has = (...wanted: [right: string, object: string][]) => {
    const found = rights.filter(({ right, objects }) =>
      wanted.some(
        ([each, object]) =>
          right === each && (objects.length === 0 || objects.some((one) => covers(one, object))),
      ),
    );
    return found.length > 0 && found.every(({ allowed }) => allowed);
  };
  const mayOwn = has(['DB_OWNER', database]);
  if (owner === undefined) return mayOwn ? [] : [`DB_OWNER ${database}`];
  const manages = (mayOwn && owner === name) || has(['DB_MANAGE', database]);
  const needed = manages ? [] : ['DBOBJ_CREATE', ...(drops ? ['DBOBJ_DELETE'] : [])];
  const unread = replaces
    .map((table) => `${database}/${table}`)
    .filter((table) => !has(['ACCESS_READ', table], ['TABLE_READ', table], ['DB_READ', database]));
  return [
    ...needed.filter((right) => !has([right, database])).map((right) => `${right} ${database}`),
    ...unread.map((table) => `TABLE_READ ${table}`),
  ];
}

/** Only a warning, because catalogs and table owners give permissions that Deck does not read. */
export function ownRightsFindings(account: OwnAccount, uses: Use[]): Finding[] {
  const missing = account.rights ? uses.flatMap((use) => missingRights(account, use)) : [];
  if (missing.length === 0) return [];
  return [
    finding.warning('RESTORE-OWN-RIGHTS', {
      en: `Deck’s DolphinDB account, ${account.name}, appears to lack permissions that this operation needs. Being an administrator does not include them.`,
      zh: `Deck 使用的 DolphinDB 账户 ${account.name} 可能缺少此操作所需的权限。管理员身份并不包含这些权限。`,
      seen: missing.slice(0, 20).join('\n'),
      remedy: {
        en: 'Grant the listed permissions to that account on the Data → Accounts page.',
        zh: '请在“数据 → 账户”页为该账户授予所列权限。',
        targets: ['page accounts'],
      },
    }),
  ];
}
