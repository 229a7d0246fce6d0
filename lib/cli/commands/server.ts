import { CLUSTER, type Command, type Positional } from './command';

const USER: Positional = {
  name: 'USER',
  about: { en: 'A user name in Deck', zh: 'Deck 用户名' },
  needs: 'a user name',
};

export const serverCommands: Command[] = [
  {
    name: 'serve',
    kind: 'server',
    summary: { en: 'Run the web console', zh: '运行 Web 控制台' },
    description: {
      en: 'Beyond loopback, a new Deck serves HTTPS. To use your own certificate, set DECK_TLS_CERT and DECK_TLS_KEY. docs/reference/reference.md lists all variables.',
      zh: '监听非回环地址时，新安装的 Deck 使用 HTTPS。如需使用自有证书，请设置 DECK_TLS_CERT 和 DECK_TLS_KEY。全部环境变量见 docs/zh/reference/reference.md。',
    },
    flags: ['data', 'host', 'port'],
    examples: [
      [
        'deck serve --host 0.0.0.0 --port 3000',
        { en: 'Accept connections from other computers', zh: '允许其他计算机访问' },
      ],
    ],
    load: async () => (await import('../serve')).serve,
  },
  {
    name: 'service',
    kind: 'server',
    summary: { en: 'Print a systemd unit for Deck', zh: '输出 Deck 的 systemd 单元文件' },
    flags: ['data', 'host', 'port', 'user'],
    flagHelp: { user: { en: 'The system user who runs Deck', zh: '运行 Deck 的系统用户' } },
    examples: [
      [
        'deck service --user deck > /etc/systemd/system/deck.service',
        { en: 'Install the unit', zh: '安装单元文件' },
      ],
    ],
    load: async () => (await import('../service')).service,
  },
  {
    name: 'health',
    kind: 'server',
    summary: { en: 'Check that Deck itself is healthy', zh: '检查 Deck 自身是否正常' },
    description: {
      en: 'For the health of clusters, use "deck status".',
      zh: '如需查看集群状态，请使用“deck status”。',
    },
    flags: ['host', 'port'],
    examples: [
      ['deck health --port 3000', { en: 'Check the Deck on this computer', zh: '检查本机上的 Deck' }],
    ],
    load: async () => (await import('../health')).health,
  },
  {
    name: 'create-admin',
    kind: 'server',
    summary: {
      en: 'Create the first administrator and print an API token',
      zh: '创建首个管理员并输出 API 令牌',
    },
    positionals: [USER],
    flags: ['data', 'password-file', 'name', 'days', 'note'],
    flagHelp: {
      name: { en: 'The name of the token (default: setup)', zh: '令牌名称（默认 setup）' },
      'password-file': {
        en: 'Read the password from this file instead of standard input',
        zh: '从该文件而非标准输入读取密码',
      },
    },
    secret: 'password',
    examples: [
      [
        'deck create-admin alice --password-file password.txt',
        { en: 'Create the user alice', zh: '创建用户 alice' },
      ],
    ],
    load: async () => (await import('../create-admin')).createAdmin,
  },
  {
    name: 'backup',
    kind: 'server',
    summary: { en: 'Back up Deck itself, even while it runs', zh: '备份 Deck 自身（无需停止）' },
    description: {
      en: 'This saves no DolphinDB tables. For those, see "deck backups --help".',
      zh: '此命令不备份 DolphinDB 的库表。库表备份见“deck backups --help”。',
    },
    positionals: [
      {
        name: 'FILE',
        about: {
          en: 'A new file, or a directory (default: Deck’s backup directory)',
          zh: '新文件或目录（默认为 Deck 的备份目录）',
        },
        optional: true,
        completes: 'file',
      },
    ],
    flags: ['data', 'no-key', 'no-packages'],
    examples: [
      [
        'deck backup /mnt/safe/deck.zip',
        { en: 'Save Deck’s database and packages', zh: '保存 Deck 的数据库和安装包' },
      ],
    ],
    load: async () => (await import('../backup')).backup,
  },
  {
    name: 'restore',
    kind: 'server',
    summary: { en: 'Restore a backup of Deck itself', zh: '恢复 Deck 自身的备份' },
    description: {
      en: 'Stop Deck first. To restore DolphinDB tables, see "deck backups --help".',
      zh: '请先停止 Deck。恢复 DolphinDB 库表见“deck backups --help”。',
    },
    positionals: [
      {
        name: 'FILE',
        about: { en: 'A backup of Deck', zh: 'Deck 的备份文件' },
        needs: 'a backup file',
        completes: 'file',
      },
    ],
    flags: ['data', 'force', 'key-file', 'admin', 'note'],
    examples: [
      [
        'deck restore deck.zip --data /var/lib/deck',
        { en: 'Restore into this directory', zh: '恢复到指定目录' },
      ],
    ],
    load: async () => (await import('../restore')).restore,
  },
  {
    name: 'copy-database',
    kind: 'server',
    summary: { en: 'Copy Deck’s data into PostgreSQL', zh: '将 Deck 的数据复制到 PostgreSQL' },
    description: { en: 'Stop Deck first.', zh: '请先停止 Deck。' },
    flags: ['data', 'force', 'admin', 'note'],
    examples: [
      [
        'deck copy-database --data /var/lib/deck',
        { en: 'Copy into the database in DECK_DATABASE_URL', zh: '复制到 DECK_DATABASE_URL 指定的数据库' },
      ],
    ],
    load: async () => (await import('../copy-database')).copyDatabase,
  },
  {
    name: 'confirm-key',
    kind: 'server',
    summary: { en: 'Confirm that you have saved Deck’s key', zh: '确认已保存 Deck 的密钥' },
    description: {
      en: 'This checks your copy, from standard input. From then on, backups leave the key out.',
      zh: '此命令核对从标准输入读取的密钥副本，此后的备份不再包含密钥。',
    },
    flags: ['data', 'note'],
    secret: 'key',
    examples: [
      [
        'deck confirm-key --data /var/lib/deck < /mnt/vault/deck.key',
        { en: 'Check the copy in this file', zh: '核对该文件中的副本' },
      ],
    ],
    load: async () => (await import('../confirm-key')).confirmSavedKey,
  },
  {
    name: 'rotate-key',
    kind: 'server',
    summary: { en: 'Encrypt all secrets with a new key', zh: '用新密钥重新加密所有机密信息' },
    description: { en: 'Stop Deck first.', zh: '请先停止 Deck。' },
    flags: ['data', 'force', 'note'],
    flagHelp: {
      force: {
        en: 'Continue even if some secrets cannot be decrypted',
        zh: '即使部分机密信息无法解密也继续',
      },
    },
    examples: [
      [
        'deck rotate-key --data /var/lib/deck',
        { en: 'Replace the key of this data directory', zh: '更换该数据目录的密钥' },
      ],
    ],
    load: async () => (await import('../rotate-key')).rotate,
  },
  {
    name: 'reset-password',
    kind: 'server',
    summary: { en: 'Set a user’s password from standard input', zh: '从标准输入重置用户密码' },
    description: {
      en: 'Stop Deck first. This also enables the user and revokes their API tokens.',
      zh: '请先停止 Deck。该命令还会启用该用户，并吊销其 API 令牌。',
    },
    positionals: [USER],
    flags: ['data', 'note'],
    secret: 'password',
    examples: [
      [
        'deck reset-password alice < password.txt',
        { en: 'Read the new password from a file', zh: '从文件读取新密码' },
      ],
    ],
    load: async () => (await import('../reset-password')).resetPassword,
  },
  {
    name: 'reset-two-factor',
    kind: 'server',
    summary: { en: 'Remove a user’s second factor', zh: '清除用户的双因素认证' },
    description: { en: 'Stop Deck first.', zh: '请先停止 Deck。' },
    positionals: [USER],
    flags: ['data', 'note'],
    examples: [
      [
        'deck reset-two-factor alice',
        { en: 'Let alice sign in after losing her phone', zh: '让丢失手机的 alice 能重新登录' },
      ],
    ],
    load: async () => (await import('../reset-two-factor')).resetSecondFactor,
  },
  {
    name: 'approval-off',
    kind: 'server',
    summary: { en: 'Turn off second approval in an emergency', zh: '紧急情况下关闭双人审批' },
    positionals: [CLUSTER],
    flags: ['data', 'reason', 'note'],
    examples: [
      [
        'deck approval-off prod --reason INC-7',
        { en: 'The reason is required, and goes into the audit log', zh: '必须填写原因，原因会记入审计日志' },
      ],
    ],
    load: async () => (await import('../approval-off')).approvalOff,
  },
];
