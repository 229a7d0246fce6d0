import { formatDuration } from '@/lib/core/format/units';
import type { Text } from '@/lib/core/text';
import type { Effect } from '@/lib/state/answers';

/** For how long reads and writes were seen to fail, and for how long Deck could not tell. */
export type Affected = Record<'reads' | 'writes' | 'unknown', number>;

const LABELS: Partial<Record<Effect['kind'], Text>> = {
  outage: { en: 'OUTAGE', zh: '服务中断' },
  intermittent: { en: 'UNSTABLE', zh: '服务不稳定' },
  unknown: { en: 'POSSIBLE OUTAGE', zh: '服务可能中断' },
  'redundancy-lost': { en: 'Redundancy lost', zh: '冗余降低' },
};

/** Returns the effect on clients, led by a label that tells its kind at a glance. */
export function effectText({ kind, reads, writes, headline }: Effect): Text {
  // Another incident may be causing an outage meanwhile.
  const isBelied = kind === 'redundancy-lost' && (reads !== 'yes' || writes !== 'yes');
  const label = isBelied ? undefined : LABELS[kind];
  return label ? { en: `${label.en}: ${headline.en}`, zh: `${label.zh}：${headline.zh}` } : headline;
}

/** Deck is in doubt for a moment at the start of most failures. */
const DOUBT_MS = 10_000;

/** Says for how long reads and writes were affected, one line each. */
export function affectedTexts({ reads, writes, unknown }: Affected): Text[] {
  const line = ({ en, zh }: Text, ms: number): Text =>
    ms > 0
      ? { en: `${en}: affected for ${formatDuration(ms)}`, zh: `${zh}：受影响 ${formatDuration(ms)}` }
      : { en: `${en}: no failure seen`, zh: `${zh}：未发现失败` };
  const doubt = {
    en: `Deck could not tell for ${formatDuration(unknown)}`,
    zh: `有 ${formatDuration(unknown)} 无法确定读写是否正常`,
  };
  return [
    line({ en: 'Reads', zh: '读取' }, reads),
    line({ en: 'Writes', zh: '写入' }, writes),
    ...(unknown >= DOUBT_MS ? [doubt] : []),
  ];
}
