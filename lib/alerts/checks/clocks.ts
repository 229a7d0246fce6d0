import { counted } from '@/lib/core/text';
import { CLOCK_LIMIT_MS, hostsAheadBy } from '@/lib/core/time/clock';
import { type Checks, type Observed, type Scene, type Setting, standard } from './check';
import { isAway } from './excuses';
import { hasLeft } from './results';

const seconds = (ms: number) => `${ms >= 0 ? '+' : ''}${(ms / 1000).toFixed(1)} s`;

/** The subject of the alert about Deck's own clock. */
const OWN_CLOCK = 'Deck';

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

/** Compares each host's clock with the median of all. */
function observeHostClocks({ facts }: Scene, { threshold }: Setting): Observed[] {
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

export const clockChecks = {
  'clock-skew': {
    name: { en: 'Clock skew', zh: '时钟偏差' },
    explanation: {
      en: 'A host’s clock differs from the other hosts’ clocks by more than the limit set in this rule, or Deck’s own clock is over an hour from theirs. Deck compares clocks every ten minutes.',
      zh: '某台主机与其他主机的时钟偏差超过本规则设定的阈值，或 Deck 自身的时钟与主机相差超过一小时。Deck 每十分钟比较一次时钟。',
    },
    remedy: {
      en: 'Synchronise all hosts and Deck’s own machine with chrony or NTP.',
      zh: '请用 chrony 或 NTP 同步所有主机及 Deck 所在机器的时钟。',
    },
    limit: { unit: { en: 's', zh: '秒' }, min: 0.1, max: 3600, step: 0.1, stricter: 'lower' },
    standard: standard('warning', 900, 900, 1),
    nature: 'risk',
    source: 'clocks',
    page: ({ hostId }) => (hostId ? `/hosts/${hostId}` : '/hosts'),
    includes: ['V-NET-10'],
    isExcused: isAway,
    isOver: (scene, subject) => subject !== OWN_CLOCK && hasLeft(scene, subject),
    judge: (scene, setting) => [...observeHostClocks(scene, setting), ...observeOwnClock(scene)],
  },
} satisfies Checks;
