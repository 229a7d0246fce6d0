import type { Text } from '@/lib/core/text';
import { CLUSTER, type ClientEntry, type Command, type Flag } from './command';

const ONLY_THIS: Text = { en: 'Only for this cluster', zh: '仅限该集群' };

function list(
  noun: string,
  entry: Pick<ClientEntry, 'summary' | 'description' | 'flagHelp' | 'load'> & { flags?: Flag[] },
  cluster: Text = ONLY_THIS,
): Command {
  return {
    ...entry,
    kind: 'client',
    name: `${noun} list`,
    positionals: [{ ...CLUSTER, about: cluster, optional: true }],
    flags: ['cluster', ...(entry.flags ?? []), 'limit', 'all'],
    flagHelp: {
      cluster: { en: 'The same as CLUSTER', zh: '等同于 CLUSTER' },
      limit: { en: 'Show at most this many', zh: '最多显示的条数' },
      all: { en: 'Show the whole list', zh: '显示完整列表' },
      ...entry.flagHelp,
    },
    examples: [
      [`deck ${noun} list prod`, cluster],
      [`deck ${noun} list --all --json`, { en: 'Everything, with all fields', zh: '全部记录及所有字段' }],
    ],
  };
}

const history = { limit: { en: 'Show at most this many (default: 50)', zh: '最多显示的条数（默认 50）' } };

export const listCommands: Command[] = [
  {
    kind: 'local',
    name: 'login',
    summary: { en: 'Save the address of Deck and an API token', zh: '保存 Deck 的地址和 API 令牌' },
    description: {
      en: 'Create a token in Deck under My account → API tokens. Enter it at the hidden prompt, pipe it in, or use --token-file. It is checked, and then saved in ~/.config/dolphindb-deck/login.json (or under XDG_CONFIG_HOME), which only you can read. It is sent only to this address. Flags and variables such as DECK_URL and DECK_TOKEN take precedence.',
      zh: '先在 Deck 的“我的账户 → API 令牌”页创建令牌，再按提示输入（不显示）、通过管道传入，或使用 --token-file。验证通过后，令牌保存到仅您可读的 ~/.config/dolphindb-deck/login.json（或 XDG_CONFIG_HOME 下），且只会发送到该地址。命令行参数以及 DECK_URL、DECK_TOKEN 等环境变量优先。',
    },
    positionals: [
      {
        name: 'URL',
        optional: true,
        about: {
          en: 'The address of Deck (default: DECK_URL, or the saved one)',
          zh: 'Deck 的地址（默认取 DECK_URL 或已保存的地址）',
        },
      },
    ],
    flags: ['url', 'token-file', 'ca', 'json'],
    examples: [
      ['deck login https://deck.example:3000', { en: 'Ask for the token', zh: '按提示输入令牌' }],
      [
        'deck login https://deck.example:3000 --token-file token.txt --ca ca.pem',
        { en: 'Also save a private certificate authority', zh: '同时保存私有 CA 证书' },
      ],
    ],
    load: async () => (await import('../client/login')).login,
  },
  {
    kind: 'local',
    name: 'logout',
    summary: { en: 'Remove the saved address and token', zh: '删除保存的地址和令牌' },
    flags: ['json'],
    examples: [['deck logout', { en: 'The token itself stays valid', zh: '令牌本身仍然有效' }]],
    load: async () => (await import('../client/login')).logout,
  },
  {
    kind: 'client',
    name: 'logs',
    summary: { en: 'Read a node’s log, and see why it is down', zh: '查看节点日志及其不可用的原因' },
    description: {
      en: 'Works for running and stopped nodes. If the node is down, Deck also checks its host and prints the cause after the log, because a killed process logs nothing. Secrets are masked.',
      zh: '运行中和已停止的节点均可查看。进程被强制终止时不会留下日志，因此节点不可用时，Deck 还会检查所在主机，并在日志之后给出原因。机密信息会被遮盖。',
    },
    positionals: [
      CLUSTER,
      {
        name: 'NODE',
        about: {
          en: 'A node’s alias, from "deck status CLUSTER". A standalone server needs none',
          zh: '节点别名，见“deck status CLUSTER”。单节点无需指定',
        },
        optional: true,
        completes: 'node',
      },
    ],
    flags: ['follow', 'lines', 'level', 'kind', 'timeout'],
    flagHelp: {
      lines: {
        en: 'How many of the last entries to show (default: 100)',
        zh: '显示最近多少条日志（默认 100）',
      },
      level: {
        en: 'Only this level and worse: debug, info, warning or error',
        zh: '仅显示该级别及以上：debug、info、warning 或 error',
      },
      timeout: { en: 'Stop following after this many seconds', zh: '跟踪指定秒数后退出' },
    },
    examples: [
      ['deck logs prod datanode1', { en: 'Find out why a node died', zh: '查明节点为何退出' }],
      [
        'deck logs prod datanode1 --level warning --lines 20',
        { en: 'The last warnings and errors', zh: '最近的警告和错误' },
      ],
      [
        'deck logs prod controller1 --kind output',
        { en: 'If it fails to start and logs nothing', zh: '启动失败且运行日志中没有记录时' },
      ],
      [
        'deck logs prod datanode1 --follow',
        { en: 'Print new entries until Ctrl-C', zh: '持续输出新日志，按 Ctrl-C 退出' },
      ],
    ],
    load: async () => (await import('../client/logs')).logs,
  },
  {
    name: 'queries',
    kind: 'client',
    summary: { en: 'Find the queries that took most time', zh: '查找耗时最多的查询' },
    description: {
      en: 'Groups the queries of up to 7 days from the nodes’ job logs, and marks those that are new or slower than in the period before. Examples need the operator role. Exits with 1 if some of a node’s queries may be missing.',
      zh: '从各节点的作业日志中读取最长 7 天的查询并分组，标出相比上一时间段新出现或变慢的查询。查看示例需要操作员角色。可能缺少某个节点的查询时，退出码为 1。',
    },
    positionals: [CLUSTER],
    flags: ['since', 'until', 'by', 'limit'],
    flagHelp: { limit: { en: 'How many groups to show (default: 20)', zh: '显示的分组数（默认 20）' } },
    examples: [
      [
        'deck queries prod --since 1h',
        { en: 'Find out why the last hour was slow', zh: '查明最近一小时为何变慢' },
      ],
      [
        'deck queries prod --since 2027-01-29T09:30 --until 2027-01-29T10:00 --by user',
        { en: 'See who caused the load', zh: '查看负载来自哪些用户' },
      ],
    ],
    load: async () => (await import('../client/queries')).queries,
  },
  list('clusters', {
    summary: {
      en: 'List clusters with what needs attention, worst first',
      zh: '列出集群及需要关注的事项，最严重的在前',
    },
    load: async () => (await import('../client/lists/clusters')).clusters,
  }),
  list('hosts', {
    summary: { en: 'List hosts with the result of their last check', zh: '列出主机及最近一次检查的结果' },
    load: async () => (await import('../client/lists/inventory')).hosts,
  }),
  list(
    'packages',
    {
      summary: { en: 'List the DolphinDB packages that Deck has', zh: '列出 Deck 中的 DolphinDB 安装包' },
      load: async () => (await import('../client/lists/inventory')).packages,
    },
    { en: 'Mark the package that this cluster uses', zh: '标出该集群使用的安装包' },
  ),
  list('runs', {
    summary: { en: 'List runs, newest first', zh: '列出任务，最新的在前' },
    flagHelp: history,
    load: async () => (await import('../client/lists/runs')).runs,
  }),
  {
    kind: 'client',
    name: 'runs show',
    summary: { en: 'Show a run’s steps and errors', zh: '查看任务的步骤和错误' },
    positionals: [
      {
        name: 'RUN',
        about: { en: 'An id from "deck runs list"', zh: '任务 id，见“deck runs list”' },
        needs: 'the id of a run',
        completes: 'run',
      },
    ],
    flags: [],
    examples: [['deck runs show RUN', { en: 'See which step failed, and why', zh: '查看失败的步骤及原因' }]],
    load: async () => (await import('../client/lists/runs')).showRun,
  },
  list('backups', {
    summary: { en: 'List the restore points of tables, newest first', zh: '列出表备份的恢复点，最新的在前' },
    description: {
      en: 'A restore takes the id in the first column. --json lists every table with its number of rows.',
      zh: '恢复时使用第一列的 id。--json 会列出每张表及其行数。',
    },
    load: async () => (await import('../client/lists/backups')).backups,
  }),
  list('alerts', {
    summary: { en: 'List open alerts, newest first', zh: '列出未恢复的告警，最新的在前' },
    description: {
      en: 'To see what happened to a node that has since recovered, add --all.',
      zh: '如需了解已恢复的节点此前发生了什么，请添加 --all。',
    },
    flagHelp: { all: { en: 'Include resolved alerts', zh: '包括已恢复的告警' } },
    load: async () => (await import('../client/lists/alerts')).alerts,
  }),
  {
    kind: 'client',
    name: 'alerts ack',
    summary: { en: 'Acknowledge an open alert', zh: '确认一条未恢复的告警' },
    positionals: [
      {
        name: 'ALERT',
        about: { en: 'An id from "deck alerts list"', zh: '告警 id，见“deck alerts list”' },
        needs: 'the id of an alert',
      },
    ],
    flags: ['note'],
    examples: [['deck alerts ack ALERT', { en: 'Record that you have seen it', zh: '记录您已知悉该告警' }]],
    load: async () => (await import('../client/lists/alerts')).acknowledge,
  },
  list('requests', {
    summary: { en: 'List requests for approval and scheduled changes', zh: '列出变更申请和定时变更' },
    load: async () => (await import('../client/lists/changes')).requests,
  }),
  list('audit', {
    summary: { en: 'List who did what, newest first', zh: '列出审计记录，最新的在前' },
    flags: ['search'],
    flagHelp: history,
    load: async () => (await import('../client/lists/audit')).audit,
  }),
];
