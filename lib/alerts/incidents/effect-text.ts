import type { Text } from '@/lib/core/text';
import type { Effect } from '@/lib/state/answers';

const LABELS: Partial<Record<Effect['kind'], Text>> = {
  outage: { en: 'OUTAGE', zh: '服务中断' },
  intermittent: { en: 'UNSTABLE', zh: '服务不稳定' },
  'redundancy-lost': { en: 'Redundancy lost', zh: '冗余降低' },
};

/** Returns the effect on clients, led by a label that tells its kind at a glance. */
export function effectText({ kind, headline }: Effect): Text {
  const label = LABELS[kind];
  return label ? { en: `${label.en}: ${headline.en}`, zh: `${label.zh}：${headline.zh}` } : headline;
}
