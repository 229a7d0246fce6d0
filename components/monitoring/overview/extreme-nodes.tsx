'use client';

import { exact } from '@/lib/core/format/exact';
import { nanoseconds, percent, type Shown, share } from '@/lib/core/format/figures';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { holdsData, runsQueries } from '@/lib/core/topology/roles';
import type { Figure, NodeMetric, NodeStatus } from '@/lib/monitoring/status/types';

interface Extreme {
  metric: NodeMetric;
  text: Text;
  show: (figure: Figure | undefined) => Shown;
  /** Show the lowest value instead of the highest. */
  least?: true;
  /** Values below this are not shown. */
  from?: number;
}

const extremes: Extreme[] = [
  { metric: 'cpuUsage', text: { en: 'Busiest', zh: 'CPU 最高' }, show: percent },
  {
    metric: 'diskFreeSpaceRatio',
    text: { en: 'Least disk left', zh: '磁盘剩余最少' },
    show: share,
    least: true,
  },
  {
    metric: 'maxRunningQueryTime',
    text: { en: 'Longest query now', zh: '当前最长查询' },
    show: nanoseconds,
    from: 1e9,
  },
  {
    metric: 'maxLast10QueryTime',
    text: { en: 'Slowest query', zh: '近期最慢查询' },
    show: nanoseconds,
  },
];

function extremeOf(nodes: NodeStatus[], { metric, least, from = 0 }: Extreme) {
  const known = nodes
    // The table beside it shows the CPU of every role.
    .filter(
      (node) =>
        metric === 'cpuUsage' || (metric === 'diskFreeSpaceRatio' ? holdsData(node) : runsQueries(node)),
    )
    .flatMap((node) => {
      const value = exact(node.figures[metric]);
      return value === null || (!least && Number(value) <= from) ? [] : [{ node, value: Number(value) }];
    });
  return known.sort((a, b) => (least ? a.value - b.value : b.value - a.value))[0]?.node;
}

/** More would wrap and shift the content below. */
const shownAtOnce = 3;

/** The nodes that an administrator checks first: busiest, fullest, slowest. */
export default function ExtremeNodes({
  nodes,
  onOpen,
}: {
  nodes: NodeStatus[];
  onOpen: (alias: string) => void;
}) {
  const t = useT();
  const known = extremes.flatMap((each) => {
    const node = extremeOf(nodes, each);
    const shown = node && each.show(node.figures[each.metric]);
    return shown ? [{ ...each, node, shown }] : [];
  });
  return (
    <dl className="flex min-h-8 flex-wrap items-center gap-x-5 border-line border-b px-3 whitespace-nowrap text-sm empty:hidden max-md:hidden">
      {known.slice(0, shownAtOnce).map(({ metric, text, node, shown }) => (
        <div key={metric} className="flex items-baseline gap-1.5">
          <dt className="text-muted">{t(text)}</dt>
          <dd className="flex items-baseline gap-1.5">
            <button type="button" className="text-accent hover:underline" onClick={() => onOpen(node.alias)}>
              {node.alias}
            </button>
            <span title={shown.full}>{typeof shown.short === 'string' ? shown.short : t(shown.short)}</span>
          </dd>
        </div>
      ))}
    </dl>
  );
}
