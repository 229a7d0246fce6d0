import { CLUSTER, type Command, type Flag, followFlags, type Positional, severalRunsFlags } from './command';

export const hostKeyFlags: Flag[] = ['host-key', 'known-hosts', 'retry-login'];
export const loginFlags: Flag[] = [
  'ssh-user',
  'ssh-key',
  'ssh-password-file',
  'sudo',
  'work-as',
  'credential',
  'via',
];

const FILE: Positional = {
  name: 'FILE',
  about: { en: 'A cluster file in YAML or JSON', zh: 'YAML 或 JSON 格式的集群文件' },
  needs: 'a cluster file',
  completes: 'file',
};

export const clusterCommands: Command[] = [
  {
    name: 'status',
    kind: 'client',
    summary: { en: 'Show what is wrong and what to do next', zh: '查看集群的问题和下一步操作' },
    description: {
      en: 'Exits with 1 if a node or the leader is missing, or a verdict is critical.',
      zh: '有节点或 Leader 缺失，或存在严重问题时，退出码为 1。',
    },
    positionals: [{ ...CLUSTER, optional: true }],
    flags: ['cluster', 'watch', 'timeout'],
    examples: [
      ['deck status', { en: 'Show all clusters', zh: '查看所有集群' }],
      ['deck status prod', { en: 'Show each node, and why it is down', zh: '查看各节点及其停止原因' }],
      ['deck status prod --watch', { en: 'Keep watching', zh: '持续查看' }],
    ],
    load: async () => (await import('../client/status')).status,
  },
  {
    name: 'deploy',
    kind: 'client',
    summary: { en: 'Deploy a cluster from a file', zh: '按集群文件部署集群' },
    description: {
      en: 'Write a file with "deck init > prod.yaml", edit it, and set DECK_ADMIN_PASSWORD to the new password of DolphinDB’s admin. Deck adds the hosts, uploads the package and the licence, and waits until every node runs. After a failure, repeat the command to continue.',
      zh: '先用“deck init > prod.yaml”生成文件并修改，再将 DECK_ADMIN_PASSWORD 设为 DolphinDB admin 的新密码。Deck 会添加主机、上传安装包和许可证，并等待所有节点运行。失败后重新执行即可继续。',
    },
    positionals: [FILE],
    flags: ['name', 'fix', 'force', ...hostKeyFlags, ...severalRunsFlags],
    flagHelp: {
      force: {
        en: 'Replace a draft that your own command did not create',
        zh: '覆盖并非由您的命令创建的草稿',
      },
      wait: { en: 'Also wait for approval or for --start-at', zh: '同时等待审批或 --start-at 指定的时间' },
    },
    examples: [
      [
        'deck deploy prod.yaml --dry-run',
        { en: 'Check the file and change nothing', zh: '只检查文件，不做变更' },
      ],
      ['deck deploy prod.yaml --fix', { en: 'Prepare the hosts and deploy', zh: '准备主机并部署' }],
      [
        'deck deploy prod.yaml --fix --host-key SHA256:FINGERPRINT',
        { en: 'Trust a host that is not in ~/.ssh/known_hosts', zh: '信任不在 ~/.ssh/known_hosts 中的主机' },
      ],
    ],
    load: async () => (await import('../client/deploy/main')).deploy,
  },
  {
    name: 'apply',
    kind: 'client',
    summary: { en: 'Make a cluster match its file, or deploy it', zh: '使集群与文件一致，不存在则部署' },
    positionals: [FILE],
    flags: [
      'name',
      'fix',
      'force',
      'remove',
      'finalize',
      'method',
      'restart',
      'online',
      ...hostKeyFlags,
      ...severalRunsFlags.filter((flag) => flag !== 'start-at'),
    ],
    flagHelp: {
      force: {
        en: 'Replace a draft that your own command did not create',
        zh: '覆盖并非由您的命令创建的草稿',
      },
      wait: { en: 'Also wait for approval', zh: '同时等待审批' },
    },
    examples: [
      [
        'deck apply prod.yaml --dry-run',
        { en: 'Show the plan and the options that it needs', zh: '查看计划及所需选项' },
      ],
      ['deck apply prod.yaml --confirm prod', { en: 'Make the changes', zh: '执行变更' }],
    ],
    load: async () => (await import('../client/apply/main')).applyFile,
  },
  {
    name: 'export',
    kind: 'client',
    summary: { en: 'Write a cluster’s file, without secrets', zh: '导出集群文件（不含机密信息）' },
    positionals: [CLUSTER],
    flags: ['out', 'force'],
    examples: [
      [
        'deck export prod --out prod.yaml',
        { en: 'Save a file to edit and apply', zh: '保存文件，以便修改后应用' },
      ],
    ],
    load: async () => (await import('../client/export')).exportCluster,
  },
  {
    name: 'compatibility',
    kind: 'client',
    summary: { en: 'Check that Deck can read a cluster’s replies', zh: '检查 Deck 与集群的兼容性' },
    description: {
      en: 'Runs Deck’s read-only queries on one node of each role. Exits with 1 if a role does not answer, a query fails, a reader has failed its test or a function differs unexpectedly. The report holds no secrets, addresses, accounts or table data.',
      zh: '在每种角色的一个节点上执行 Deck 的只读查询。有角色无应答、查询失败、读取项未通过测试或函数存在意外差异时，退出码为 1。报告不含机密信息、地址、账户和表数据。',
    },
    positionals: [CLUSTER],
    flags: ['report'],
    examples: [
      ['deck compatibility prod', { en: 'Run the check', zh: '执行检查' }],
      [
        'deck compatibility prod --report deck-compatibility.json',
        { en: 'Save a report to share', zh: '保存报告，以便反馈' },
      ],
    ],
    load: async () => (await import('../client/compatibility')).compatibility,
  },
  {
    name: 'upload',
    kind: 'client',
    summary: {
      en: 'Add a package, licence or plugin, and print its id',
      zh: '上传安装包、许可证或插件，并输出其 ID',
    },
    positionals: [
      {
        name: 'FILE',
        about: { en: 'The file to upload', zh: '要上传的文件' },
        needs: 'a file',
        completes: 'file',
      },
    ],
    flags: ['cluster', 'dry-run', 'note'],
    examples: [
      ['deck upload DolphinDB_Linux64_V3.00.2.zip', { en: 'Add a server package', zh: '上传安装包' }],
    ],
    load: async () => (await import('../client/upload')).upload,
  },
  {
    name: 'take-over',
    kind: 'client',
    summary: { en: 'Manage a cluster that is already running', zh: '接管正在运行的集群' },
    positionals: [
      {
        name: 'HOST',
        about: { en: 'The hosts of the cluster', zh: '集群所在的主机' },
        needs: 'at least one host',
        many: true,
      },
    ],
    flags: [
      'name',
      'environment',
      'node',
      'user',
      'password-file',
      'own-accounts',
      ...loginFlags,
      ...hostKeyFlags,
      'repair',
      'dry-run',
      'interactive',
      'yes',
      'accept',
      'wait',
      ...followFlags,
      'note',
    ],
    examples: [
      [
        'deck take-over 10.0.0.80 --name prod --ssh-user dolphindb --ssh-key ~/.ssh/id_ed25519 --password-file admin.txt',
        { en: 'Find the cluster on a host', zh: '查找主机上的集群' },
      ],
    ],
    load: async () => {
      const { takeOver } = await import('../client/take-over');
      return (first, context) => takeOver(context.args?.join('\n') ?? first, context);
    },
  },
];
