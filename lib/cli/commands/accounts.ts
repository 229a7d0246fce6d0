import { PRESETS } from '@/lib/workspace/accounts/presets';
import { rights } from '@/lib/workspace/accounts/rights';
import { CLUSTER, type Command, type Positional } from './command';

const ACCOUNT: Positional = {
  name: 'ACCOUNT',
  about: { en: 'The name of the DolphinDB account', zh: 'DolphinDB 账户名' },
  needs: 'the name of an account',
};

const onPermissions = {
  kind: 'client',
  positionals: [
    CLUSTER,
    { ...ACCOUNT, about: { en: 'The name of a DolphinDB account or group', zh: 'DolphinDB 账户或用户组名' } },
    {
      name: 'PERMISSION',
      about: {
        en: 'read-only, writer, or one permission, such as DB_READ or TABLE_INSERT',
        zh: 'read-only（只读）、writer（读写）或单项权限，如 DB_READ、TABLE_INSERT',
      },
      needs: 'read-only, writer or a permission',
      completes: [...PRESETS, ...Object.keys(rights)],
    },
    {
      name: 'OBJECT',
      about: {
        en: 'For other permissions: a catalog, catalog.schema, function view, compute group or prefix',
        zh: '用于其他权限：catalog、catalog.schema、函数视图、计算组或数据库前缀',
      },
      optional: true,
    },
  ],
  flags: ['database', 'table', 'all', 'note'],
  flagHelp: {
    table: {
      en: 'A table of the database, or a whole path such as dfs://trades/quotes',
      zh: '数据库中的表，或完整路径，如 dfs://trades/quotes',
    },
    all: {
      en: 'On all objects (the default for read-only and writer)',
      zh: '针对全部对象（read-only 和 writer 的默认范围）',
    },
  },
} satisfies Partial<Command>;

export const accountCommands: Command[] = [
  {
    name: 'accounts list',
    kind: 'client',
    summary: {
      en: 'List DolphinDB accounts and groups with their permissions',
      zh: '列出 DolphinDB 账户、用户组及其权限',
    },
    positionals: [CLUSTER],
    flags: [],
    examples: [['deck accounts list prod', { en: 'See who has access', zh: '查看哪些账户有访问权限' }]],
    load: async () => (await import('../client/accounts/accounts')).list,
  },
  {
    name: 'accounts add',
    kind: 'client',
    summary: { en: 'Add a DolphinDB account', zh: '添加 DolphinDB 账户' },
    description: {
      en: 'read-only reads present and future tables. writer also inserts, updates and deletes rows. Neither creates or drops tables or databases. The password has 8 to 20 characters. It comes from --password-file, the variable DECK_ACCOUNT_PASSWORD or standard input, or Deck asks for it. This needs an administrator’s token.',
      zh: 'read-only 可读取现有及今后创建的表，writer 还可插入、更新和删除数据，两者都不能创建或删除库表。密码为 8 至 20 个字符，依次取自 --password-file、环境变量 DECK_ACCOUNT_PASSWORD、标准输入，或按提示输入。需要管理员令牌。',
    },
    positionals: [CLUSTER, ACCOUNT],
    flags: ['access', 'database', 'password-file', 'note'],
    flagHelp: {
      database: {
        en: 'Give access only to this database (default: all databases)',
        zh: '仅授予该数据库的权限（默认为全部数据库）',
      },
      'password-file': { en: 'A file with the new account’s password', zh: '新账户的密码文件' },
    },
    secret: 'password',
    examples: [
      [
        'deck accounts add prod eve --access read-only',
        { en: 'Let a colleague read all databases', zh: '允许同事读取全部数据库' },
      ],
      [
        'deck accounts add prod loader --access writer --database dfs://trades --password-file password.txt',
        { en: 'Let an application write to one database', zh: '允许应用写入一个数据库' },
      ],
    ],
    load: async () => (await import('../client/accounts/accounts')).add,
  },
  {
    ...onPermissions,
    name: 'accounts grant',
    summary: { en: 'Grant access to a DolphinDB account or group', zh: '向 DolphinDB 账户或用户组授权' },
    description: {
      en: 'A grant replaces the account’s own denials on the objects that it covers. This needs an administrator’s token.',
      zh: '授权会取代该账户在其范围内的禁止条目。需要管理员令牌。',
    },
    examples: [
      [
        'deck accounts grant prod eve read-only --database dfs://trades',
        { en: 'Let eve read one database', zh: '允许 eve 读取一个数据库' },
      ],
      [
        'deck accounts grant prod eve TABLE_INSERT --database dfs://trades --table quotes',
        { en: 'Let eve insert into one table', zh: '允许 eve 向一张表插入数据' },
      ],
    ],
    load: async () => (await import('../client/accounts/permissions')).grant,
  },
  {
    ...onPermissions,
    name: 'accounts revoke',
    summary: {
      en: 'Revoke access from a DolphinDB account or group',
      zh: '撤销 DolphinDB 账户或用户组的权限',
    },
    description: {
      en: 'This removes grants and denials, and lists the access that remains through a group or another grant. Revoking writer takes both reading and writing. This needs an administrator’s token.',
      zh: '此命令删除允许和禁止条目，并列出通过用户组或其他授权仍然保留的权限。撤销 writer 会同时收回读写权限。需要管理员令牌。',
    },
    examples: [
      [
        'deck accounts revoke prod eve writer',
        { en: 'Take access to all tables', zh: '收回全部表的读写权限' },
      ],
      [
        'deck accounts revoke prod loader DB_WRITE --database dfs://trades',
        { en: 'Leave a writer only reading', zh: '收回写权限，保留读权限' },
      ],
    ],
    load: async () => (await import('../client/accounts/permissions')).revoke,
  },
  {
    name: 'accounts disable',
    kind: 'client',
    summary: { en: 'Disable a DolphinDB account', zh: '停用 DolphinDB 账户' },
    description: {
      en: 'Deck sets a random password, locks the account if the server can, and permanently revokes its access tokens. A new password in the console enables it again. This needs an administrator’s token.',
      zh: 'Deck 会设置随机密码，在服务器支持时锁定账户，并永久撤销其访问令牌。在控制台重设密码即可重新启用。需要管理员令牌。',
    },
    positionals: [CLUSTER, ACCOUNT],
    flags: ['interactive', 'yes', 'note'],
    flagHelp: { yes: { en: 'Disable it without asking', zh: '直接停用，不再询问' } },
    examples: [
      ['deck accounts disable prod eve', { en: 'Read what it would do', zh: '查看停用的影响' }],
      ['deck accounts disable prod eve --yes', { en: 'Disable the account', zh: '停用该账户' }],
    ],
    load: async () => (await import('../client/accounts/accounts')).disable,
  },
];
