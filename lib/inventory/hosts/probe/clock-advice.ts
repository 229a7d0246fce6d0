import type { Finding } from '@/lib/core/findings/finding';

/** The reason and remedy shared by all clock findings. */
export const clockAdvice = {
  rule: 'V-NET-10',
  severity: 'warning',
  why: {
    en: 'Clock differences in a cluster disrupt heartbeats, transactions and the order of log lines.',
    zh: '集群内时钟不一致会影响心跳、事务以及日志的时间顺序。',
  },
  remedy: {
    en: 'Synchronise all hosts with chrony or NTP.',
    zh: '请用 chrony 或 NTP 同步所有主机的时钟。',
  },
} satisfies Partial<Finding>;

/** Deck installs nothing on a host whose clock is further from its own. */
export const CLOCK_LIMIT_MS = 60_000;
