import type { Locale, Text } from '@/lib/core/text';
import { commands, commandsUnder, findCommand, firstWords, wordsAfter } from '../commands/table';

const FEATURED: [Text, string[]][] = [
  [{ en: 'Get started:', zh: '入门：' }, ['login', 'init', 'deploy', 'take-over']],
  [
    { en: 'Look:', zh: '查看：' },
    [
      'status',
      'connect',
      'logs',
      'query',
      'queries',
      'alerts',
      'runs',
      'clusters',
      'hosts',
      'packages',
      'audit',
    ],
  ],
  [
    { en: 'Operate:', zh: '运维：' },
    [
      'start',
      'stop',
      'restart',
      'nodes',
      'upgrade',
      'rollback',
      'backups',
      'config',
      'accounts',
      'apply',
      'maintenance',
      'requests',
      'run',
    ],
  ],
];

const NOUNS: Record<string, Text> = {
  accounts: { en: 'DolphinDB accounts', zh: 'DolphinDB 账户' },
  alerts: { en: 'Alerts', zh: '告警' },
  nodes: { en: 'Nodes', zh: '节点' },
  runs: { en: 'Runs', zh: '任务' },
  backups: { en: 'Table backups', zh: '库表备份' },
  config: { en: 'Config files', zh: '配置文件' },
  maintenance: { en: 'Host maintenance', zh: '主机维护' },
  requests: { en: 'Change requests', zh: '变更申请' },
};

const HEAD: Text = {
  en: 'Deploy and manage DolphinDB clusters.\n\nUsage: deck COMMAND [OPTIONS]',
  zh: '部署和管理 DolphinDB 集群。\n\n用法：deck COMMAND [OPTIONS]',
};

const FOOT: Text = {
  en: `For options and examples, run "deck help COMMAND". 中文：deck help --lang zh
Exit codes: 0 success, 1 errors or problems found, 2 invalid usage or input,
            3 rejected by Deck, 4 not finished yet, 5 cannot connect or sign in`,
  zh: `查看选项和示例：deck help COMMAND --lang zh
退出码：0 成功，1 出错或发现问题，2 用法或输入有误，
        3 被 Deck 拒绝，4 尚未完成，5 无法连接或登录`,
};

/** Lists the daily commands with their summaries, and all others by name. */
export function overview(locale: Locale): string {
  const row = (word: string): string => {
    const noun = NOUNS[word];
    const command = findCommand([word])?.command ?? commandsUnder(word)[0];
    const about = noun ? `${noun[locale]} (${wordsAfter(word).join(', ')})` : command?.summary[locale];
    return `  ${word.padEnd(13)}${about}`;
  };
  const named = (title: Text, words: string[]): string =>
    `${title[locale]}${words.join(', ').replace(/(.{1,76})(?: |$)/g, '\n  $1')}`;
  const own = commands.filter(({ kind }) => kind === 'server').map(({ name }) => name);
  const listed = [...own, ...FEATURED.flatMap(([, words]) => words)];
  return [
    HEAD[locale],
    ...FEATURED.map(([title, words]) => [title[locale], ...words.map(row)].join('\n')),
    named({ en: 'Deck itself, on its server:', zh: '管理 Deck 自身（在其服务器上执行）：' }, own),
    named(
      { en: 'More:', zh: '其他：' },
      firstWords.filter((word) => !listed.includes(word)),
    ),
    FOOT[locale],
  ].join('\n\n');
}
