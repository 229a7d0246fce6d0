import type { Text } from '@/lib/core/text';

/** The labels of the actions of change control, runs and upgrades. */
export const runSentences = {
  'change.approve': { en: 'Approve “{title}”', zh: '批准“{title}”' },
  'change.blocked': {
    en: '“{title}” cannot go ahead as requested',
    zh: '“{title}”无法按申请执行',
  },
  'change.emergency': {
    en: 'Turn off second approval for {name} from Deck’s host, without a second user',
    zh: '在 Deck 主机上紧急关闭 {name} 的双人审批（未经审批）',
  },
  'change.expired': { en: 'The request for “{title}” expired', zh: '“{title}”的申请已过期' },
  'change.hold': {
    en: 'A freeze holds “{title}” before its next stop',
    zh: '“{title}”因冻结暂停在下一次停止节点之前',
  },
  'change.lock': { en: 'Lock direct changes to {name}', zh: '锁定对 {name} 的直接变更' },
  'change.missed': { en: '“{title}” missed its start time', zh: '“{title}”错过了开始时间' },
  'change.override': { en: 'Override the freeze for “{title}”', zh: '在冻结期内强制执行“{title}”' },
  'change.rejected': { en: 'Reject “{title}”', zh: '驳回“{title}”' },
  'change.request': { en: 'Request approval for “{title}”', zh: '提交“{title}”的审批申请' },
  'change.rules': { en: 'Edit the change control settings of {name}', zh: '修改 {name} 的变更管控设置' },
  'change.schedule': { en: 'Schedule “{title}”', zh: '定时执行“{title}”' },
  'change.started': { en: '“{title}” started as requested', zh: '“{title}”已按申请开始执行' },
  'change.unlock': { en: 'Unlock direct changes to {name}', zh: '解锁对 {name} 的直接变更' },
  'change.void': {
    en: 'The change request “{title}” became invalid because the cluster changed',
    zh: '“{title}”的申请因集群发生变化而失效',
  },
  'change.withdrawn': { en: 'Withdraw “{title}”', zh: '撤回“{title}”' },
  'run.abandon': { en: 'Abandon “{title}”', zh: '放弃“{title}”' },
  'run.ask-cancel': { en: 'Stop “{title}” at its next safe point', zh: '“{title}”在下一个安全点结束' },
  'run.ask-nothing': { en: 'Continue “{title}”', zh: '“{title}”继续执行' },
  'run.ask-pause': { en: 'Pause “{title}” at its next safe point', zh: '“{title}”在下一个安全点暂停' },
  'run.cancel': { en: 'Cancel “{title}”', zh: '取消“{title}”' },
  'run.cancelled': { en: '“{title}” was cancelled', zh: '“{title}”已取消' },
  'run.create': { en: 'Start “{title}”', zh: '发起“{title}”' },
  'run.failed': { en: '“{title}” failed', zh: '“{title}”失败' },
  'run.interrupted': { en: '“{title}” was interrupted', zh: '“{title}”被中断' },
  'run.paused': { en: '“{title}” paused', zh: '“{title}”已暂停' },
  'run.resume': { en: 'Resume “{title}”', zh: '继续执行“{title}”' },
  'run.skip-wait': { en: 'Skip a wait of “{title}”', zh: '跳过“{title}”中的一项等待' },
  'run.succeeded': { en: '“{title}” succeeded', zh: '“{title}”已完成' },
  'upgrade.begin': { en: 'Upgrade {name} from {from} to {to}', zh: '将 {name} 从 {from} 升级到 {to}' },
  'upgrade.end': {
    en: 'Give up the unfinished upgrade of {name} without rolling it back',
    zh: '强制结束 {name} 的升级',
  },
  'upgrade.ended': { en: 'The upgrade of {name} was closed', zh: '{name} 的升级已结束' },
  'upgrade.finalized': {
    en: 'Finalize the upgrade of {name} to version {to}',
    zh: '确认完成 {name} 的升级（版本 {to}）',
  },
  'upgrade.roll-back': { en: 'Roll back the upgrade of {name}', zh: '回退 {name} 的升级' },
  'upgrade.rolled-back': { en: '{name} was rolled back to {from}', zh: '{name} 已回退到 {from}' },
  'upgrade.verified': { en: '{name} was upgraded to {to}', zh: '{name} 已升级到 {to}' },
} satisfies Record<string, Text>;
