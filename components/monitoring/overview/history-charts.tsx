'use client';

import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useMemo } from 'react';
import { read } from '@/components/form/requests';
import { shownError } from '@/components/form/use-request';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Spinner } from '@/components/ui/spinner';
import { byteRate, bytes, type Shown } from '@/lib/core/format/figures';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { Charts as ChartData } from '@/lib/monitoring/overview/chart-events';
import { chartSpan } from '@/lib/monitoring/overview/chart-span';
import type { Figure, NodeMetric } from '@/lib/monitoring/status/types';
import type { ChartLine } from './chart-caption';
import { ChartGrid } from './chart-grid';
import { EventList, EventStrip } from './event-marks';
import { LineChart } from './line-chart';
import type { DragProps } from './time-area';

interface Line {
  metric: NodeMetric;
  name: Text;
}

export interface ChartKind {
  title: Text;
  lines: Line[];
  show: (figure: Figure) => Shown;
}

/** Returns a named chart line for a metric. */
export const line = (metric: NodeMetric, en: string, zh: string): Line => ({ metric, name: { en, zh } });

const hourMs = 3_600_000;
const renewMs = 10_000;

interface Props extends DragProps {
  clusterId: string;
  /** Absent for the cluster as a whole. */
  alias?: string;
  /** Gives each of these nodes a line, for a chart's first metric. */
  nodes?: string[] | undefined;
  /** In bytes, for the lines that are drawn. */
  memoryLimit?: number | undefined;
  kinds: ChartKind[];
  /** How many hours of history to show. */
  hours: number;
  /** Where the charts end, in ms since 1970. Without it they follow the present. */
  until?: number;
  /** The text shown when there is no data. */
  none: Text;
}

interface History extends ChartData {
  /** Milliseconds since 1970. */
  span: [from: number, to: number];
}

async function history(
  { clusterId, alias, nodes, kinds, hours, until }: Props,
  signal: AbortSignal,
): Promise<History> {
  const to = until ?? Date.now();
  const from = Math.round(to - hours * hourMs);
  const metrics = [...kinds.flatMap(({ lines }) => lines.map(({ metric }) => metric)), 'diskCapacity'].join();
  const input = { clusterId, alias, nodes: nodes?.join() || undefined, metrics, from, to };
  return { ...(await read('readMetrics', input, signal)), span: [from, to] };
}

/** An outage can precede the first point, because nothing is recorded during it. */
const startOf = ({ at, span, events }: History): number =>
  Math.min(at[0] ?? span[0], ...events.filter(({ kind }) => kind === 'outage').map(({ from }) => from));

const hasValues = ({ values }: Pick<ChartLine, 'values'>): boolean => values.some((value) => value !== null);

const nodeLines = ({ nodes }: History, metric: NodeMetric): ChartLine[] =>
  nodes
    .flatMap(({ alias, at, values }, order) =>
      // A node without volumes reports 0 of 0 bytes free.
      metric === 'diskFreeSpaceRatio' && !values.diskCapacity?.some(Boolean)
        ? []
        : { name: alias, order, at, values: values[metric] ?? [] },
    )
    .filter(hasValues);

function Chart({
  kind,
  data,
  memoryLimit,
  ...drag
}: { kind: ChartKind; data: History } & Pick<Props, 'memoryLimit' | keyof DragProps>): ReactNode {
  const t = useT();
  const { title, show } = kind;
  const metric = kind.lines[0]?.metric ?? 'cpuUsage';
  const names = kind.lines.map(({ name }) => t(name)).join('\n');
  // biome-ignore lint/correctness/useExhaustiveDependencies: new lines redraw the plot, so only their names stand for the language
  const lines = useMemo(
    (): ChartLine[] =>
      data.nodes.length > 0
        ? nodeLines(data, metric)
        : kind.lines.map((each) => ({
            name: t(each.name),
            at: data.at,
            values: data.values[each.metric] ?? [],
          })),
    [data, names],
  );
  if (!lines.some(hasValues)) return null;
  const limits: Partial<Record<NodeMetric, [Text, number | undefined]>> = {
    memoryUsed: [{ en: 'limit', zh: '上限' }, memoryLimit],
    diskFreeSpaceRatio: [{ en: 'alert at', zh: '告警阈值' }, data.lowDisk],
  };
  const [name, value] = limits[metric] ?? [];
  return (
    <LineChart
      {...drag}
      title={t(title)}
      span={data.span}
      lines={lines}
      start={startOf(data)}
      isOutage={data.events.some(({ kind, to }) => kind === 'outage' && to === undefined)}
      limit={name && value ? { name: t(name), value } : undefined}
      base={show === bytes || show === byteRate ? 1024 : 10}
      words={(figure) => {
        const shown = show(figure);
        return typeof shown?.short === 'string' ? shown.short : '—';
      }}
    />
  );
}

/** Charts of metrics over time. Metrics without values are omitted. */
export function HistoryCharts(props: Props): ReactNode {
  const { clusterId, alias, nodes, memoryLimit, kinds, hours, until, none, selected, onSelect } = props;
  const t = useT();
  const { data, error } = useQuery({
    queryKey: ['readMetrics', { clusterId, alias, nodes, hours, until }],
    queryFn: ({ signal }) => history(props, signal),
    refetchInterval: until === undefined && renewMs * Math.min(hours, 30),
    placeholderData: (before) => before,
  });
  if (!data && error)
    return (
      <ErrorNotice
        error={shownError(error, {
          code: 'DECK-UNREACHABLE',
          text: { en: 'The history could not be loaded.', zh: '无法读取历史数据。' },
        })}
      />
    );
  if (!data)
    return (
      // About the height of the charts, so that what follows them does not jump.
      <div style={{ height: Math.ceil(kinds.length / 2) * 260 }}>
        <Spinner label={t({ en: 'loading…', zh: '读取中…' })} />
      </div>
    );
  const isEmpty = !Object.values(data.values).some((values) => hasValues({ values }));
  return (
    <div>
      {isEmpty ? <p className="text-muted">{t(none)}</p> : null}
      <ChartGrid>
        {kinds.map((kind) => (
          <Chart
            key={kind.title.en}
            kind={kind}
            data={data}
            memoryLimit={memoryLimit}
            selected={selected}
            onSelect={onSelect}
          />
        ))}
        {data.events.length > 0 && !isEmpty ? (
          <EventStrip
            events={data.events}
            span={chartSpan([startOf(data)], data.span)}
            selected={selected}
            onSelect={onSelect}
          />
        ) : null}
      </ChartGrid>
      <EventList events={data.events} />
    </div>
  );
}
