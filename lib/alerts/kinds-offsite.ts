export const offsiteKinds = {
  'offsite-behind': {
    name: { en: 'Off-site copy overdue', zh: '异地副本滞后' },
    explanation: {
      en: 'A policy’s last copy failed, or a restore point has waited longer than this rule allows to be copied off site. No newer restore point has been copied either.',
      zh: '策略最近一次复制失败，或某个恢复点超过规则设定的小时数仍未复制到异地存储目标，之后的恢复点也均未复制。',
    },
    remedy: {
      en: 'Open the cluster’s Backups → Off-site page to see why copying failed.',
      zh: '请在集群的“备份 → 异地副本”页查看复制失败的原因。',
    },
    limit: { unit: { en: 'h', zh: '小时' }, min: 1, max: 720, step: 1 },
    standard: { enabled: true, severity: 'warning', threshold: 12, forS: 0, clearS: 0 },
  },
} as const;
