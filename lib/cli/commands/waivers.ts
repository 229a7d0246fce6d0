import { checkNames } from '@/lib/core/findings/cannot-tell';
import { CLUSTER, type Command, type Positional } from './command';

const CHECK: Positional = {
  name: 'CHECK',
  about: {
    en: 'The name that Deck’s message gives, such as recovery',
    zh: 'Deck 提示中给出的检查名称，例如 recovery',
  },
  needs: 'the name of a check',
  completes: checkNames,
};

export const waiverCommands: Command[] = [
  {
    name: 'waivers list',
    kind: 'client',
    summary: { en: 'List the checks that are waived', zh: '列出已豁免的检查' },
    positionals: [CLUSTER],
    flags: [],
    examples: [['deck waivers list prod', { en: 'Show what each gives up', zh: '查看各项豁免放弃的保护' }]],
    load: async () => (await import('../client/waivers')).list,
  },
  {
    name: 'waivers add',
    kind: 'client',
    summary: { en: 'Waive a check that cannot tell', zh: '豁免一项无法判断的检查' },
    description: {
      en: 'Reviews and waits then continue when Deck cannot read the server’s answer to this check. The waiver holds for the cluster’s current DolphinDB version. It never covers a reported fault, a timeout or an unreachable node. It needs an administrator’s token.',
      zh: '豁免后，若 Deck 无法解析服务端对此项检查的应答，预览和等待仍会继续。豁免仅对集群当前的 DolphinDB 版本有效，不涵盖服务端报告的故障、超时和节点不可达。需要管理员令牌。',
    },
    positionals: [CLUSTER, CHECK],
    flags: ['interactive', 'yes', 'wait', 'timeout', 'note'],
    flagHelp: {
      yes: { en: 'Give up the check’s protection', zh: '确认放弃此项检查提供的保护' },
      wait: { en: 'Wait for approval', zh: '等待审批' },
    },
    examples: [
      ['deck waivers add prod recovery', { en: 'Read what it gives up', zh: '查看将放弃的保护' }],
      ['deck waivers add prod recovery --yes', { en: 'Waive the check', zh: '豁免此项检查' }],
    ],
    load: async () => (await import('../client/waivers')).add,
  },
  {
    name: 'waivers revoke',
    kind: 'client',
    summary: { en: 'Revoke the waivers of a check', zh: '撤销一项检查的豁免' },
    positionals: [CLUSTER, CHECK],
    flags: ['note'],
    examples: [
      [
        'deck waivers revoke prod recovery',
        { en: 'Ask again, on every version', zh: '在所有版本上恢复询问' },
      ],
    ],
    load: async () => (await import('../client/waivers')).revoke,
  },
];
