export const offsiteKinds = {
  'offsite-behind': {
    name: { en: 'Off-site copy overdue', zh: '异地副本滞后' },
    explanation: {
      en: 'A backup has not been copied to off-site storage within the number of hours set in this rule, and neither has any newer backup.',
      zh: '某个恢复点已超过设定的小时数，而策略的异地存储目标中既没有它，也没有更新的恢复点。',
    },
    remedy: {
      en: 'Open the cluster’s Backups → Off-site page to see why copying failed.',
      zh: '请在集群的“备份 → 异地副本”页查看复制失败的原因。',
    },
    limit: { unit: { en: 'h', zh: '小时' }, min: 1, max: 720, step: 1 },
    standard: { enabled: true, severity: 'warning', threshold: 12, forS: 0, clearS: 0 },
  },
} as const;
