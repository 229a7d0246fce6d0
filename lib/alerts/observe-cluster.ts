import { CLOCK_LIMIT_MS, hostsAheadBy } from '@/lib/core/clock';
import { licenceDaysLeft } from '@/lib/core/licence-days';
import { counted } from '@/lib/core/text';
import { minuteOf } from './format-minute';
import type { Observed, Rule, Scene } from './types';

function daysLeft({ status, facts, now }: Scene): { days: number; last: string } | undefined {
  const last = status?.licenceExpires ?? facts.licenceExpires;
  const days = licenceDaysLeft(last, new Date(now));
  return last === undefined || days === undefined ? undefined : { days, last };
}

/** Observes the days left until the licence expires. */
export function* observeLicenceEnd(scene: Scene, { threshold }: Rule): Iterable<Observed> {
  const left = daysLeft(scene);
  if (!left) return;
  const { days, last } = left;
  yield {
    state: days >= 0 && days <= (threshold ?? 0) ? 'bad' : 'good',
    message: {
      en: `The licence expires in ${counted(days, 'day')}, on ${last}.`,
      zh: `授权许可将于 ${last} 到期，剩余 ${days} 天。`,
    },
    seen: last,
  };
}

/** Observes whether the licence has expired. */
export function* observeLicenceExpired(scene: Scene): Iterable<Observed> {
  const left = daysLeft(scene);
  if (!left) return;
  yield {
    state: left.days < 0 ? 'bad' : 'good',
    message: { en: `The licence expired on ${left.last}.`, zh: `授权许可已于 ${left.last} 过期。` },
    seen: left.last,
  };
}

const seconds = (ms: number) => `${ms >= 0 ? '+' : ''}${(ms / 1000).toFixed(1)} s`;

/** The subject of the alert about Deck's own clock. */
export const OWN_CLOCK = 'Deck';

function observeOwnClock({ facts }: Scene): Observed[] {
  const offsets = Object.values(facts.clocks).map(({ offsetMs }) => offsetMs);
  if (offsets.length === 0) return [];
  const behindMs = hostsAheadBy(offsets) ?? 0;
  const hours = Math.round(Math.abs(behindMs) / 3_600_000);
  const days = Math.round(hours / 24);
  const by =
    hours < 48
      ? { en: counted(hours, 'hour'), zh: `${hours} 小时` }
      : { en: `${days} days`, zh: `${days} 天` };
  // Deck is outvoted only by several hosts that agree with each other.
  const agreeing = offsets.filter((offset) => Math.abs(offset - behindMs) <= CLOCK_LIMIT_MS).length;
  const host = Object.keys(facts.clocks)[offsets.indexOf(behindMs)];
  const what =
    behindMs === 0 || agreeing > (offsets.length + 1) / 2
      ? {
          en: `Deck’s own clock is about ${by.en} ${behindMs > 0 ? 'behind' : 'ahead of'} the hosts’ clocks.`,
          zh: `Deck 自身的时钟比主机${behindMs > 0 ? '慢' : '快'}约 ${by.zh}。`,
        }
      : {
          en: `The clocks of Deck and ${host} disagree by about ${by.en}. Check which one is wrong.`,
          zh: `Deck 与 ${host} 的时钟相差约 ${by.zh}，请检查哪一方有误。`,
        };
  const message = {
    en: `${what.en} Deck deletes none of this cluster’s old backups until the clocks agree.`,
    zh: `${what.zh}时钟一致之前，Deck 不会删除该集群的旧备份。`,
  };
  return [
    { subject: OWN_CLOCK, state: behindMs ? 'bad' : 'good', message, seen: `Deck ${seconds(-behindMs)}` },
  ];
}

export const observeClocks = (scene: Scene, rule: Rule): Observed[] => [
  ...observeHostClocks(scene, rule),
  ...observeOwnClock(scene),
];

/** Compares each host's clock with the median of all. */
function observeHostClocks({ facts }: Scene, { threshold }: Rule): Observed[] {
  const clocks = Object.entries(facts.clocks).sort(([, a], [, b]) => a.offsetMs - b.offsetMs);
  // Of two middle clocks, the one nearer to Deck's is more likely right.
  const [middle] = clocks
    .slice(Math.floor((clocks.length - 1) / 2), Math.floor(clocks.length / 2) + 1)
    .map(([, clock]) => clock)
    .sort((a, b) => Math.abs(a.offsetMs) - Math.abs(b.offsetMs));
  if (!middle || clocks.length < 2) return [];
  const limitMs = (threshold ?? 0) * 1000;
  const seen = clocks.map(([address, { offsetMs }]) => `${address} ${seconds(offsetMs)}`).join(', ');
  return clocks.map(([address, clock]): Observed => {
    const apart = clock.offsetMs - middle.offsetMs;
    const sure = Math.abs(apart) - clock.uncertaintyMs - middle.uncertaintyMs;
    const state = sure > limitMs ? 'bad' : Math.abs(apart) <= limitMs * 0.8 ? 'good' : 'between';
    return {
      subject: address,
      state,
      message: {
        en: `The clock on ${address} differs from the other hosts’ clocks by ${seconds(apart)}.`,
        zh: `${address} 的时钟与其他主机相差 ${seconds(apart)}。`,
      },
      seen,
    };
  });
}

/** Observes a stale status, allowing for long polling intervals. */
export function* observeAge({ status, now }: Scene, { threshold }: Rule): Iterable<Observed> {
  if (!status) return;
  const age = Math.max(0, now - status.at);
  const old = age > Math.max((threshold ?? 0) * 1000, 2 * status.intervalMs);
  if (!old && status.source === 'none') return;
  const seen = minuteOf(status.at);
  yield {
    state: old ? 'bad' : 'good',
    message: {
      en: `Deck has received no status from the cluster for ${Math.round(age / 1000)} s.`,
      zh: `已有 ${Math.round(age / 1000)} 秒未获取到集群的任何状态。`,
    },
    seen,
  };
}

const listed = 5;

/** Observes configuration entries that are not the same everywhere. */
export function* observeDrift({ facts }: Scene): Iterable<Observed> {
  const names = facts.drift;
  if (!names) return;
  const more = names.length > listed ? `, … (${names.length})` : '';
  yield {
    state: names.length > 0 ? 'bad' : 'good',
    message: {
      en: `${names.length} configuration ${names.length === 1 ? 'entry differs' : 'entries differ'} from what Deck has stored.`,
      zh: `有 ${names.length} 项配置与 Deck 记录不一致。`,
    },
    seen: `${names.slice(0, listed).join(', ')}${more}`,
  };
}
