import { CLUSTER, type Command } from './command';

export const queryCommand: Command = {
  name: 'query',
  kind: 'client',
  summary: { en: 'Run a DolphinDB script and print its result', zh: '执行 DolphinDB 脚本并输出结果' },
  description: {
    en: 'Needs a token that was created with “Can run scripts”. If the cluster requires your own DolphinDB account, the command asks for it, or reads DOLPHINDB_USER and DOLPHINDB_PASSWORD. A table shows up to 1,000 rows; --csv and --json give all. Ctrl-C cancels the script. Exits with 1 if the script fails, or if CSV or JSON is incomplete.',
    zh: '令牌须在创建时获得“允许执行脚本”权限。集群要求使用个人 DolphinDB 账户时，命令会提示输入，或读取 DOLPHINDB_USER 和 DOLPHINDB_PASSWORD。表格最多显示 1,000 行，--csv 和 --json 输出全部行。按 Ctrl-C 可取消脚本。脚本出错或 CSV、JSON 不完整时，退出码为 1。',
  },
  positionals: [
    CLUSTER,
    {
      name: 'SCRIPT',
      about: {
        en: 'The script, in single quotes. Without it or --file, standard input is read',
        zh: '脚本，用单引号括起。未提供脚本和 --file 时读取标准输入',
      },
      optional: true,
    },
  ],
  flags: ['file', 'csv', 'node', 'user', 'note'],
  flagHelp: {
    node: {
      en: 'The data or compute node (default: the first that is running)',
      zh: '数据节点或计算节点（默认为第一个运行中的节点）',
    },
    user: {
      en: 'Your own DolphinDB account (default: DOLPHINDB_USER)',
      zh: '您自己的 DolphinDB 账户（默认为 DOLPHINDB_USER）',
    },
  },
  examples: [
    [
      `deck query prod 'select count(*) from loadTable("dfs://market", "trades")'`,
      { en: 'Count a table’s rows', zh: '统计表的行数' },
    ],
    [
      'deck query prod --file report.dos --csv > report.csv',
      { en: 'Save a script’s result for a spreadsheet', zh: '将脚本结果保存为 CSV' },
    ],
    [
      'deck query prod --node datanode2 --user alice --json < check.dos',
      { en: 'Run on one node with your own account', zh: '用自己的账户在指定节点上执行' },
    ],
  ],
  load: async () => (await import('../client/query/main')).query,
};
