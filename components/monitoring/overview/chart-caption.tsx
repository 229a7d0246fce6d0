'use client';

import { Maximize2, Minimize2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { IconButton } from '@/components/ui/icon-button';
import { useWhen } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';

export interface ChartLine {
  name: string;
  /** Keeps a line's colour in a chart that leaves out other lines. The default is its position. */
  order?: number | undefined;
  /** Milliseconds since 1970. */
  at: number[];
  values: (number | null)[];
}

/** None of these colours stands for a state. Further lines repeat them, dashed. */
const strokes = ['accent', 'series-teal', 'series-purple', 'series-grey'];
export const strokeOf = (index: number): string => strokes[index % strokes.length] ?? 'accent';
/** Of two metrics, the second is dashed. */
export const isDashed = (order: number | undefined, index: number): boolean =>
  order === undefined ? index > 0 : order >= strokes.length;

const timeWords = {
  now: { en: 'now', zh: '当前值' },
  peak: { en: 'highest in the selection', zh: '所选时段内的最高值' },
};

interface Props {
  title: string;
  figures: (Pick<ChartLine, 'name' | 'order'> & { figure: string })[];
  /** What the figures are of. A number is the cursor's time. */
  time: number | keyof typeof timeWords;
  limit: string | undefined;
  isWide: boolean;
  onToggle: () => void;
}

/** A chart's title and legend. Its two rows keep the plot in place while the cursor changes the figures. */
export function ChartCaption({ title, figures, time, limit, isWide, onToggle }: Props): ReactNode {
  const t = useT();
  const { moment } = useWhen();
  return (
    <figcaption className="relative text-xs text-muted leading-4.5">
      <p className="truncate pr-10">
        <span className="mr-2 font-semibold text-sm text-ink">{title}</span>{' '}
        {typeof time === 'number' ? moment(time, Date.now()) : t(timeWords[time])}
      </p>
      <p className="flex flex-wrap gap-x-2 pr-10">
        {figures.map(({ name, order, figure }, index) => (
          <span key={name} className="whitespace-nowrap">
            <span
              aria-hidden
              className="mr-1 inline-block w-3 border-t-2 align-middle"
              style={{
                borderColor: `var(--${strokeOf(order ?? index)})`,
                borderTopStyle: isDashed(order, index) ? 'dashed' : 'solid',
              }}
            />
            {name} <span className="inline-block min-w-16 font-semibold text-ink">{figure}</span>
          </span>
        ))}
        {limit ? (
          <span className="whitespace-nowrap">
            <span
              aria-hidden
              className="mr-1 inline-block w-3 border-failed border-t-2 border-dotted align-middle"
            />
            {limit}
          </span>
        ) : null}
      </p>
      <span className="absolute top-0 right-0">
        <IconButton
          icon={isWide ? Minimize2 : Maximize2}
          label={t({ en: `Full width: ${title}`, zh: `全宽显示：${title}` })}
          aria-pressed={isWide}
          onClick={onToggle}
        />
      </span>
    </figcaption>
  );
}
