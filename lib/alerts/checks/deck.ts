// Deck itself. These alerts belong to no cluster.
import { formatBytes, formatTime } from '@/lib/core/format/units';
import type { JobState } from '@/lib/core/scheduler/scheduler';
import { needsRenewal } from '@/lib/identity/tokens/expiry';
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

export function observeChannel({ name, lastError, hasUndelivered }: DeckFacts['channels'][number]): Observed {
  return {
    subject: name,
    state: lastError === undefined ? 'good' : 'bad',
    // Whoever sends a test sees it fail.
    isQuiet: lastError !== undefined && !hasUndelivered,
    message: {
      en: `Deck cannot deliver alerts and messages to the channel “${name}”.`,
      zh: `Deck 无法向渠道“${name}”发送告警和通知。`,
    },
    seen: '',
  };
}

function observeTokens({ tokens, now }: DeckFacts): Observed[] {
  return tokens
    .filter((token) => needsRenewal(token, now))
    .map(({ name, owner, expiresAt }): Observed => {
      const message = {
        en: `${owner}’s API token “${name}” was used recently, and is valid only until ${formatTime(expiresAt, 'en')}.`,
        zh: `${owner} 的 API 令牌“${name}”最近仍在使用，其有效期截至 ${formatTime(expiresAt, 'zh')}。`,
      };
      return { subject: `${name} (${owner})`, state: 'bad', message, seen: '' };
    });
}

const LEAST_FREE_BYTES = 512 * 1024 ** 2;

/** A backup or a key rotation needs twice the database's size. */
function observeDisk({ disk: { free, database } }: DeckFacts): Observed[] {
  const needed = Math.max(LEAST_FREE_BYTES, 2 * database);
  const message = {
    en: `The disk of Deck’s data directory has ${formatBytes(free)} free, and Deck needs ${formatBytes(needed)}.`,
    zh: `Deck 数据目录所在的磁盘剩余 ${formatBytes(free)}，而 Deck 需要 ${formatBytes(needed)}。`,
  };
  return [{ state: free < needed ? 'bad' : free < 1.2 * needed ? 'between' : 'good', message, seen: '' }];
}

const observeDrafts = ({ openDrafts }: DeckFacts): Observed[] =>
  openDrafts.map(({ name, hosts, isBusy }) => ({
    subject: name,
    state: isBusy ? 'between' : 'bad',
    message: {
      en: `An unfinished deployment of ${name} may have left nodes running on ${hosts.join(', ')}. Anyone can sign in to them with DolphinDB’s default password.`,
      zh: `${name} 有一次部署未完成，${hosts.join('、')} 上可能仍有节点在运行，任何人都可以用 DolphinDB 的默认密码登录。`,
    },
    seen: '',
  }));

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
  'deck-disk-low': {
    name: { en: 'Deck’s disk is nearly full', zh: 'Deck 的磁盘空间不足' },
    explanation: {
      en: 'The disk of Deck’s data directory has less than 512 MB free, or less than twice the size of Deck’s database. When it is full, Deck cannot start or change anything.',
      zh: 'Deck 数据目录所在磁盘的剩余空间不足 512 MB，或不足 Deck 数据库大小的两倍。磁盘写满后，Deck 将无法执行任何启动或变更操作。',
    },
    remedy: {
      en: 'Delete unused packages and old backups of Deck, or enlarge the disk of Deck’s server.',
      zh: '请删除不再使用的安装包和 Deck 的旧备份，或为 Deck 所在服务器的磁盘扩容。',
      targets: ['page packages'],
    },
    standard: standard('warning', 60, 30),
    nature: 'risk',
    page: '/settings/health',
    judgeDeck: observeDisk,
  },
  'token-expiring': {
    name: { en: 'API token expiring', zh: 'API 令牌即将过期' },
    explanation: {
      en: 'An API token that is in use expires within 14 days, and has passed half of its lifetime. The alert ends when the token is revoked or no longer used, and at the latest a week after it has expired.',
      zh: '仍在使用的 API 令牌将在 14 天内过期，且有效期已过半。该令牌被吊销或不再使用后告警结束，最迟在其过期一周后结束。',
    },
    remedy: {
      en: 'Ask the token’s owner to create a new token, give it to the scripts, and then revoke the old one.',
      zh: '请令牌所有者创建新令牌并更新到脚本中，然后吊销旧令牌。',
    },
    standard: standard('warning', 60, 0),
    nature: 'risk',
    page: '/settings/tokens',
    judgeDeck: observeTokens,
  },
  'deployment-open': {
    name: { en: 'Deployment left open', zh: '未完成的部署仍使用默认密码' },
    explanation: {
      en: 'A deployment ended before it had replaced DolphinDB’s default password, and Deck could not stop its nodes. The alert ends when the password is set or Deck sees that no node runs.',
      zh: '部署在替换 DolphinDB 默认密码之前中止，且 Deck 未能停止其节点。密码设置完成，或 Deck 确认没有节点在运行后，告警解除。',
    },
    remedy: {
      en: 'Open the draft on the Clusters page. Resume its run, deploy it again or destroy it. If Destroy has skipped a host, stop DolphinDB there. If you went on without a host, bring it back or remove it from Deck.',
      zh: '请在“集群”页打开该草稿，继续执行其任务、重新部署或将其销毁。若销毁时跳过了某台主机，请停止其上的 DolphinDB。若已放弃某台主机，请将其恢复，或从 Deck 中移除。',
      targets: ['page clusters'],
    },
    standard: standard('critical', 0, 0),
    nature: 'broken',
    page: '/clusters',
    judgeDeck: observeDrafts,
  },
} satisfies Checks;
