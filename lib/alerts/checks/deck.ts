// Deck itself. These alerts belong to no cluster.
import type { JobState } from '@/lib/core/scheduler/scheduler';
import { type Checks, type DeckFacts, type Observed, standard } from './check';

/** A job that has not succeeded since a restart keeps its alert. */
const stateOf = {
  waiting: 'between',
  retrying: 'between',
  ok: 'good',
  unused: 'good',
  failing: 'bad',
} as const;

/** Viewers and chat groups read alerts, so the error's details stay on the administrators' page. */
function observeJob({ name, title, health, lastError }: JobState): Observed {
  return {
    subject: name,
    state: stateOf[health],
    message: {
      en: `Deck’s background job “${title.en}” is failing. ${lastError?.text.en ?? ''}`.trim(),
      zh: `Deck 的后台作业“${title.zh}”持续失败。${lastError?.text.zh ?? ''}`,
    },
    seen: lastError?.code ?? '',
  };
}

function observeChannel({ name, hasUndelivered }: DeckFacts['channels'][number]): Observed {
  return {
    subject: name,
    state: hasUndelivered ? 'bad' : 'good',
    message: {
      en: `Deck cannot deliver alerts and messages to the channel “${name}”.`,
      zh: `Deck 无法向渠道“${name}”发送告警和通知。`,
    },
    seen: '',
  };
}

export const deckChecks = {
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
    standard: standard('critical', 60, 30),
    nature: 'broken',
    page: '/settings/health',
    judgeDeck: ({ jobs }) => jobs.map(observeJob),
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
      targets: ['POST /channels/{channelId}/test', 'page channels'],
    },
    // Longer than the wait for the first retry.
    standard: standard('critical', 90, 30),
    nature: 'broken',
    page: '/alerts/channels',
    judgeDeck: ({ channels }) => channels.map(observeChannel),
  },
} satisfies Checks;
