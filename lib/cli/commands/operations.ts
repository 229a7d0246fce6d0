import {
  CLUSTER,
  type Command,
  followFlags,
  type Positional,
  reviewFlags,
  severalRunsFlags,
  startFlags,
} from './command';

const HOST: Positional = {
  name: 'HOST',
  about: { en: 'A host’s name or address', zh: '主机名称或地址' },
  needs: 'a host',
};
const RUN: Positional = {
  name: 'RUN',
  about: { en: 'An id from "deck runs list"', zh: '“deck runs list”列出的 ID' },
  needs: 'the id of a run',
  completes: 'run',
};
const REQUEST: Positional = {
  name: 'REQUEST',
  about: { en: 'An id from "deck requests list"', zh: '“deck requests list”列出的 ID' },
  needs: 'the id of a request',
};
const DIR: Positional = {
  name: 'DIR',
  about: { en: 'A local directory for the config files', zh: '存放配置文件的本地目录' },
  needs: 'a directory',
  completes: 'file',
};

export const operationCommands: Command[] = [
  {
    name: 'run',
    kind: 'client',
    summary: { en: 'Start any operation, or list them all', zh: '执行任意操作，或列出所有操作' },
    positionals: [
      {
        name: 'OPERATION',
        about: { en: 'The name of the operation', zh: '操作名称' },
        optional: true,
        completes: 'operation',
      },
    ],
    flags: ['cluster', 'set', 'input', ...reviewFlags],
    examples: [
      ['deck run', { en: 'List the operations and their inputs', zh: '列出所有操作及其输入' }],
      ['deck run setup --help', { en: 'Show an example input', zh: '查看输入示例' }],
      [
        'deck run rescan --cluster prod --wait',
        { en: 'Start an operation and follow it', zh: '执行操作并等待完成' },
      ],
    ],
    load: async () => (await import('../client/run')).run,
  },
  {
    name: 'maintenance enter',
    kind: 'client',
    summary: { en: 'Stop a host’s nodes and keep them down', zh: '停止主机上的节点并保持停止' },
    positionals: [HOST],
    flags: ['hours', 'reason', ...severalRunsFlags],
    examples: [
      [
        'deck maintenance enter P2 --hours 2 --yes --wait',
        { en: 'Begin two hours of maintenance', zh: '开始两小时的维护' },
      ],
    ],
    load: async () => (await import('../client/maintenance')).maintenance('enter'),
  },
  {
    name: 'maintenance leave',
    kind: 'client',
    summary: { en: 'Start a host’s nodes again', zh: '重新启动主机上的节点' },
    positionals: [HOST],
    flags: severalRunsFlags,
    examples: [['deck maintenance leave P2 --wait', { en: 'End the maintenance', zh: '结束维护' }]],
    load: async () => (await import('../client/maintenance')).maintenance('leave'),
  },
  {
    name: 'runs wait',
    kind: 'client',
    summary: { en: 'Follow a run until it ends', zh: '跟踪任务直至结束' },
    positionals: [RUN],
    flags: followFlags,
    examples: [
      ['deck runs wait RUN --timeout 600', { en: 'Wait for up to ten minutes', zh: '最多等待十分钟' }],
    ],
    load: async () => (await import('../client/runs')).wait,
  },
  {
    name: 'runs resume',
    kind: 'client',
    summary: { en: 'Continue a run that has stopped', zh: '继续已停止的任务' },
    positionals: [RUN],
    flags: ['interactive', 'yes', 'confirm', 'accept', ...startFlags],
    examples: [['deck runs resume RUN --yes --wait', { en: 'Continue and follow it', zh: '继续并等待完成' }]],
    load: async () => (await import('../client/runs')).resume,
  },
  {
    name: 'runs pause',
    kind: 'client',
    summary: { en: 'Pause a run', zh: '暂停任务' },
    positionals: [RUN],
    flags: ['note'],
    examples: [['deck runs pause RUN', { en: 'Pause at the next safe point', zh: '在下一个安全点暂停' }]],
    load: async () => (await import('../client/runs')).pause,
  },
  {
    name: 'runs cancel',
    kind: 'client',
    summary: { en: 'Cancel a run', zh: '取消任务' },
    positionals: [RUN],
    flags: ['note'],
    examples: [['deck runs cancel RUN', { en: 'Stop before the remaining steps', zh: '不再执行剩余步骤' }]],
    load: async () => (await import('../client/runs')).cancel,
  },
  {
    name: 'runs abandon',
    kind: 'client',
    summary: { en: 'Give up a failed or interrupted run', zh: '放弃失败或被中断的任务' },
    positionals: [RUN],
    flags: ['note'],
    examples: [
      [
        'deck runs abandon RUN',
        { en: 'Clear its alert, and change nothing', zh: '解除其告警，不做任何变更' },
      ],
    ],
    load: async () => (await import('../client/runs')).abandon,
  },
  {
    name: 'runs skip-wait',
    kind: 'client',
    summary: { en: 'Continue a run without one of its waits', zh: '跳过任务中的一项等待' },
    positionals: [RUN],
    flags: ['accept', 'confirm', 'note'],
    flagHelp: {
      accept: {
        en: 'The wait to skip, as "deck runs wait" names it',
        zh: '要跳过的等待项，见“deck runs wait”的输出',
      },
    },
    examples: [
      [
        'deck runs skip-wait RUN --accept WAIT --confirm prod',
        { en: 'Both options are required', zh: '两个选项均为必填' },
      ],
    ],
    load: async () => (await import('../client/runs')).skipWait,
  },
  {
    name: 'requests approve',
    kind: 'client',
    summary: { en: 'Show and approve another user’s request', zh: '查看并批准他人的申请' },
    positionals: [REQUEST],
    flags: ['cluster', 'interactive', 'yes', ...startFlags.filter((flag) => flag !== 'idempotency-key')],
    flagHelp: { yes: { en: 'Approve the request', zh: '批准该申请' } },
    examples: [
      ['deck requests approve REQUEST --cluster prod', { en: 'Read the request', zh: '查看申请' }],
      ['deck requests approve REQUEST --cluster prod --yes', { en: 'Approve it', zh: '批准申请' }],
    ],
    load: async () => (await import('../client/requests')).approve,
  },
  {
    name: 'requests withdraw',
    kind: 'client',
    summary: { en: 'Withdraw a request', zh: '撤回申请' },
    positionals: [REQUEST],
    flags: ['cluster', 'note'],
    examples: [
      [
        'deck requests withdraw REQUEST --cluster prod',
        { en: 'Close it without running it', zh: '关闭申请，不予执行' },
      ],
    ],
    load: async () => (await import('../client/requests')).withdraw,
  },
  {
    name: 'config pull',
    kind: 'client',
    summary: { en: 'Save the config files, with secrets masked', zh: '保存配置文件（隐藏机密信息）' },
    positionals: [DIR],
    flags: ['cluster', 'force'],
    examples: [
      [
        'deck config pull prod-config --cluster prod',
        { en: 'Get the files to edit them', zh: '下载文件以便修改' },
      ],
    ],
    load: async () => (await import('../client/config-pull')).pull,
  },
  {
    name: 'config diff',
    kind: 'client',
    summary: { en: 'Compare a directory with the cluster', zh: '比较本地目录与集群的配置' },
    positionals: [DIR],
    flags: ['cluster'],
    examples: [['deck config diff prod-config', { en: 'Show your edits', zh: '查看所做的修改' }]],
    load: async () => (await import('../client/config-diff')).diff,
  },
  {
    name: 'config compare',
    kind: 'client',
    summary: { en: 'Compare two clusters', zh: '对比两个集群' },
    description: {
      en: 'Lists the differences in effective parameters, versions and plugins. Addresses, aliases and line order do not count, and secrets are masked. Exits with 1 if the clusters differ, or if a config file cannot be read. To promote parameters, open Config → Compare in the console.',
      zh: '列出生效参数、版本和插件的差异。地址、别名和行的顺序不算差异，机密信息会被隐藏。两个集群存在差异或配置文件无法读取时，退出码为 1。如需同步参数，请在控制台打开“配置 → 集群对比”。',
      targets: ['POST /clusters/{clusterId}/config/review-promote'],
    },
    positionals: [
      CLUSTER,
      {
        ...CLUSTER,
        name: 'OTHER',
        about: { en: 'The cluster to compare it with', zh: '与之对比的集群' },
        needs: 'the names of two clusters',
      },
    ],
    flags: [],
    examples: [
      ['deck config compare test prod', { en: 'Show what differs', zh: '查看差异' }],
      [
        'deck config compare test prod --json',
        { en: 'Get the differences for a script', zh: '输出差异供脚本使用' },
      ],
    ],
    load: async () => (await import('../client/config-compare')).compare,
  },
  {
    name: 'config apply',
    kind: 'client',
    summary: { en: 'Apply edited config files', zh: '应用修改后的配置文件' },
    positionals: [DIR],
    flags: ['cluster', 'restart', 'online', 'base', ...reviewFlags],
    examples: [
      [
        'deck config apply prod-config --restart rolling --yes --wait',
        { en: 'Save them and restart the nodes in turn', zh: '保存并滚动重启节点' },
      ],
    ],
    load: async () => (await import('../client/config-apply')).apply,
  },
];
