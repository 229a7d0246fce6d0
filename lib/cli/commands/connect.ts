import { CLIENT_ACCOUNT } from '@/lib/core/clients/words';
import { CLUSTER, type Command } from './command';

export const connectCommand: Command = {
  kind: 'client',
  name: 'connect',
  summary: { en: 'Show the addresses and code for clients', zh: '查看客户端使用的地址和代码' },
  description: {
    en: `Lists the data and compute nodes, with publicName where it is set. ${CLIENT_ACCOUNT.en}`,
    zh: `列出数据节点和计算节点，设置了 publicName 时使用该名称。${CLIENT_ACCOUNT.zh}`,
  },
  positionals: [CLUSTER],
  flags: ['code'],
  examples: [
    ['deck connect prod', { en: 'List the addresses', zh: '列出地址' }],
    [
      'deck connect prod --code python',
      { en: 'Print only a program, to redirect to a file', zh: '仅输出程序，可重定向到文件' },
    ],
    ['deck connect prod --json', { en: 'The addresses and all programs', zh: '地址和所有语言的程序' }],
  ],
  load: async () => (await import('../client/connect')).connect,
};
