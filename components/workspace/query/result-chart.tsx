'use client';

import { type ReactNode, useMemo } from 'react';
import uPlot from 'uplot';
import { shownError, useRequest } from '@/components/form/use-request';
import { ErrorNotice } from '@/components/ui/error-notice';
import { CheckboxField, controlClass, Options } from '@/components/ui/field';
import { Plot, timeTicks } from '@/components/ui/plot';
import { Spinner } from '@/components/ui/spinner';
import { toggled } from '@/components/ui/toggled';
import { useLocale, useT } from '@/lib/core/i18n/client';
import { type Chart, type ChartOptions, chartOf, isNumeric, type Points } from '@/lib/workspace/query/chart';

const colours = ['accent', 'attention', 'running', 'failed'];
const dashes = [[], [6, 3], [2, 3], [10, 3, 2, 3]];
const height = 260;
/** The fraction of a label's slot that its bars fill together. */
const barsWidth = 0.8;

/** Returns plot data in which each bar has its own x position, next to the other bars of its label. */
function aligned({ kind, at, lines }: Chart): uPlot.AlignedData {
  if (kind === 'lines') return [at, ...lines.map(({ values }) => values)];
  const count = lines.length;
  const locations = at.flatMap((x) => lines.map((_, i) => x + ((i - (count - 1) / 2) * barsWidth) / count));
  const bars = lines.map(({ values }, i) =>
    locations.map((_, position) =>
      position % count === i ? values[Math.floor(position / count)] : undefined,
    ),
  );
  return [locations, ...bars];
}

const short = (text = '') => (text.length > 14 ? `${text.slice(0, 13)}…` : text);

/** Bars start at zero. */
const fromZero: uPlot.Scale = {
  range: (_plot, low, high) => [Math.min(0, low * 1.1), Math.max(0, high * 1.1) || 1],
};

function optionsFor(
  chart: Chart,
  colour: (name: string) => string,
  captions: { row: string; right: string },
  locale: string,
) {
  const { kind, scale, at, labels, lines, x } = chart;
  const bars = kind === 'bars';
  const compact = new Intl.NumberFormat(locale, { notation: 'compact', maximumSignificantDigits: 6 });
  const exact = new Intl.NumberFormat(locale, { maximumSignificantDigits: 15 });
  const axis = {
    stroke: colour('muted'),
    grid: { stroke: colour('line'), width: 1 },
    ticks: { stroke: colour('line'), width: 1, size: 3 },
    font: '11px sans-serif',
  };
  const slotAt = ({ cursor }: uPlot) =>
    typeof cursor.idx === 'number' ? Math.floor(cursor.idx / (bars ? lines.length : 1)) : -1;
  const words: Record<Chart['scale'], (ticks: number[], step: number) => string[]> = {
    time: (ticks, step) => timeTicks(ticks, step, 'UTC'),
    number: (ticks) => ticks.map((tick) => compact.format(tick)),
    labels: (ticks) => ticks.map((tick) => short(labels[tick])),
  };
  const upright = bars ? fromZero : {};
  const beside = {
    ...axis,
    size: 60,
    values: (_plot: uPlot, ticks: number[]) => ticks.map((tick) => compact.format(tick)),
  };
  const two = lines.some(({ right }) => right);
  const options: Omit<uPlot.Options, 'width' | 'height'> = {
    ms: 1,
    tzDate: (ms) => uPlot.tzDate(new Date(ms), 'Etc/UTC'),
    cursor: { y: false, drag: { x: false, y: false } },
    scales: {
      x: { time: scale === 'time', ...(bars && { range: [-0.5, at.length - 0.5] }) },
      y: upright,
      ...(two && { right: upright }),
    },
    axes: [
      {
        ...axis,
        grid: { ...axis.grid, show: !bars },
        size: 24,
        space: scale === 'labels' ? 90 : 70,
        ...(scale === 'labels' && { incrs: [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000] }),
        values: (_plot, ticks, _axis, _space, step) => words[scale](ticks, step),
      },
      beside,
      ...(two ? [{ ...beside, scale: 'right', side: 1 as const, grid: { show: false } }] : []),
    ],
    series: [
      { label: x || captions.row, value: (plot) => labels[slotAt(plot)] ?? '—' },
      ...lines.map(({ name, values, right }, i): uPlot.Series => {
        const stroke = colour(colours[i % colours.length] as string);
        return {
          label: right ? `${name} (${captions.right})` : name,
          scale: right ? 'right' : 'y',
          value: (plot) => {
            const value = values[slotAt(plot)];
            return typeof value === 'number' ? exact.format(value) : '—';
          },
          ...(bars
            ? {
                fill: stroke,
                width: 0,
                points: { show: false },
                paths: uPlot.paths.bars?.({ size: [barsWidth / lines.length] }),
              }
            : { stroke, width: 1.5, dash: dashes[(i + Math.floor(i / colours.length)) % dashes.length] }),
        };
      }),
    ],
  };
  return options;
}

function Choice(props: {
  label: string;
  value: string;
  onChange: (value: string) => void;
  children: ReactNode;
}) {
  const { label, value, onChange, children } = props;
  return (
    <label className="flex items-center gap-1.5 whitespace-nowrap">
      {label}
      <select
        className={`${controlClass} h-7! w-36!`}
        value={value}
        onChange={(e) => onChange(e.target.value)}
      >
        {children}
      </select>
    </label>
  );
}

interface Props {
  clusterId: string;
  shellId: string;
  /** Distinguishes one result from the next. */
  ranAt: number;
  settings: ChartOptions;
  onChange: (settings: ChartOptions) => void;
}

function Choices({
  chart,
  points,
  settings,
  onChange,
}: Pick<Props, 'settings' | 'onChange'> & { chart: Chart; points: Points }) {
  const t = useT();
  const names = points.table.columns.map(({ name }) => name);
  const numbers = points.table.columns.filter(({ type }) => isNumeric(type)).map(({ name }) => name);
  const change = (part: ChartOptions) => onChange({ ...settings, ...part });
  return (
    <div className="flex flex-wrap items-center gap-x-4 gap-y-2 text-sm">
      <Choice
        label={t({ en: 'Type', zh: '类型' })}
        value={chart.kind}
        onChange={(kind) => change({ kind: kind as Chart['kind'] })}
      >
        <option value="lines">{t({ en: 'Lines', zh: '折线图' })}</option>
        <option value="bars">{t({ en: 'Bars', zh: '柱状图' })}</option>
      </Choice>
      <Choice label={t({ en: 'X axis', zh: 'X 轴' })} value={chart.x} onChange={(x) => change({ x })}>
        <option value="">{t({ en: '(row number)', zh: '（行号）' })}</option>
        <Options of={names.filter(Boolean)} />
      </Choice>
      <Choice
        label={t({ en: 'One series per', zh: '分组' })}
        value={chart.by}
        onChange={(by) => change({ by })}
      >
        <option value="">{t({ en: '(no grouping)', zh: '（不分组）' })}</option>
        <Options of={names.filter((name) => name !== '' && !numbers.includes(name))} />
      </Choice>
      <fieldset className="flex flex-wrap gap-x-3">
        <legend className="sr-only">{t({ en: 'Values', zh: '数值列' })}</legend>
        {numbers.map((name) => (
          <CheckboxField
            key={name}
            checked={chart.values.includes(name)}
            onChange={() => change({ values: toggled(chart.values, name) })}
          >
            {name}
          </CheckboxField>
        ))}
      </fieldset>
      {chart.uneven ? (
        <CheckboxField checked={chart.twoScales} onChange={(twoScales) => change({ twoScales })}>
          {t({ en: 'Second Y axis', zh: '双 Y 轴' })}
        </CheckboxField>
      ) : null}
    </div>
  );
}

/** Plots a result as lines or bars against one of its columns. The table beside it is the text equivalent. */
export default function ResultChart({ clusterId, shellId, ranAt, settings, onChange }: Props) {
  const t = useT();
  const locale = useLocale();
  const shell = { clusterId, shellId };
  const { data: points, error } = useRequest('getResultPoints', shell, {
    queryKey: ['getResultPoints', shell, ranAt],
    staleTime: Number.POSITIVE_INFINITY,
    retry: 0,
  });
  const chart = useMemo(() => points && chartOf(points, settings), [points, settings]);
  const data = useMemo(() => chart && aligned(chart), [chart]);
  if (error) return <ErrorNotice error={shownError(error)} />;
  if (!points || !chart || !data)
    return points === undefined ? <Spinner label={t({ en: 'loading…', zh: '读取中…' })} /> : null;
  const rowWord = t({ en: 'Row', zh: '行' });
  const names = chart.lines.map(({ name }) => name).join(', ');
  return (
    <div className="flex flex-col gap-2">
      <Choices chart={chart} points={points} settings={settings} onChange={onChange} />
      <Plot
        label={t({
          en: `Chart of ${names} plotted against ${chart.x || rowWord}. The values are in the table below.`,
          zh: `${names} 随 ${chart.x || rowWord} 变化的图表，数值见下方表格`,
        })}
        height={height}
        data={data}
        options={(colour) =>
          optionsFor(chart, colour, { row: rowWord, right: t({ en: 'right', zh: '右轴' }) }, locale)
        }
      />
      {points.step > 1 ? (
        <p className="text-sm text-muted">
          {t({
            en: `The result is large, so the chart shows one row in every ${points.step}.`,
            zh: `结果较长，图表每 ${points.step} 行取一行。`,
          })}
        </p>
      ) : null}
      {chart.omitted > 0 ? (
        <p className="text-sm text-muted">
          {t({
            en: `Series not shown: ${chart.omitted}.`,
            zh: `另有 ${chart.omitted} 个序列未显示。`,
          })}
        </p>
      ) : null}
    </div>
  );
}
