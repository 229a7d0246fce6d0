/** Alerts about Deck itself. They belong to no cluster. */
export const deckKinds = {
  'deck-job-failing': {
    name: { en: 'Deck job failing', zh: 'Deck 后台作业故障' },
    explanation: {
      en: 'One of Deck’s own background jobs has failed three times in a row, or hangs. The checks, backups or messages that it is responsible for may be missing.',
      zh: 'Deck 自身的某个后台作业已连续失败三次或卡住，由它负责的检查、备份或通知可能未执行。',
    },
    remedy: {
      en: 'Ask an administrator to open Administration → Deck’s health, which shows the job’s last error and what to do.',
      zh: '请联系管理员打开“系统管理 → Deck 运行状况”，查看该作业最近一次的错误和处理建议。',
    },
    standard: { enabled: true, severity: 'critical', threshold: null, forS: 60, clearS: 30 },
  },
  'channel-failing': {
    name: { en: 'Channel failing', zh: '通知渠道故障' },
    explanation: {
      en: 'Deck cannot deliver alerts or messages to a channel. Those who rely on that channel are not being notified.',
      zh: 'Deck 无法向某个渠道发送告警或通知，依赖该渠道的人员收不到消息。',
    },
    remedy: {
      en: 'Ask an administrator to open Alerts → Channels, repair the channel and select “Test”.',
      zh: '请联系管理员打开“告警 → 通知渠道”，修复该渠道后点击“测试”。',
    },
    // Longer than the wait for the first retry.
    standard: { enabled: true, severity: 'critical', threshold: null, forS: 90, clearS: 30 },
  },
} as const;
