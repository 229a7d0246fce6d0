'use client';

import { useId, useState } from 'react';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { grouped } from '@/lib/core/format/exact';
import { useT } from '@/lib/core/i18n/client';
import { barsOf, bytesIn } from '@/lib/partitions/ages/bars';
import type { Month } from '@/lib/partitions/ages/types';
import { bytesWords, sizeWords } from './words';

const HEIGHT_PX = 180;
const hot = 'bg-accent';
const cold = 'bg-[repeating-linear-gradient(135deg,var(--series-teal)_0_3px,var(--panel)_3px_5px)]';

interface Props {
  months: Month[];
  isPartial: boolean;
  /** The first day of the selected month. */
  selected: string | undefined;
  onSelect: (start: string) => void;
}

/** Each bar is a radio button, so that keyboards and screen readers reach its figures. */
export function MonthChart({ months, isPartial, selected, onSelect }: Props) {
  const t = useT();
  const name = useId();
  const [isUnfolded, setUnfolded] = useState(false);
  const folded = barsOf(months);
  const bars = isUnfolded ? barsOf(months, months.length) : folded;
  const most = Math.max(1, ...bars.map(bytesIn));
  const height = (bytes: number) => ({ height: bytes > 0 ? Math.max(2, (bytes / most) * HEIGHT_PX) : 0 });
  return (
    <fieldset className="min-w-0">
      <legend className="text-sm text-muted">
        {t({
          en: 'Size by month. Select the oldest month that you need, to see how much is older.',
          zh: '按月统计的占用空间。选择需要保留的最早月份，可查看更早的数据有多少。',
        })}
      </legend>
      <div className="flex overflow-x-auto p-0.5">
        {bars.map((bar) => (
          <label
            key={bar.label}
            title={`${grouped(bytesIn(bar))} B`}
            className={cx(
              'relative flex min-w-16 max-w-24 flex-1 cursor-pointer flex-col items-center justify-end rounded border border-transparent px-1 py-1 text-xs tabular-nums',
              'outline-accent hover:bg-raised has-checked:border-accent has-checked:font-semibold has-focus-visible:outline-2',
              selected && bar.start < selected && 'rounded-none bg-attention-ground',
            )}
          >
            <input
              type="radio"
              name={name}
              className="absolute inset-0 size-full cursor-pointer appearance-none opacity-0"
              aria-label={`${bar.label}: ${t(sizeWords(bar, isPartial))}`}
              checked={bar.start === selected}
              onChange={() => onSelect(bar.start)}
            />
            <span className="whitespace-nowrap">{t(bytesWords(bytesIn(bar), isPartial))}</span>
            <span className={cx('w-3/4', hot)} style={height(bar.hotBytes)} />
            <span className={cx('w-3/4', cold)} style={height(bar.coldBytes)} />
            <span className="w-full whitespace-nowrap border-line-strong border-t text-center">
              {bar.label}
            </span>
          </label>
        ))}
      </div>
      <div className="flex items-center gap-1.5 text-sm text-muted empty:hidden">
        {months.some(({ coldBytes }) => coldBytes > 0) ? (
          <>
            <span className={cx('size-3', hot)} />
            <span className="mr-3">{t({ en: 'Hot', zh: '热数据' })}</span>
            <span className={cx('size-3', cold)} />
            <span className="mr-3">{t({ en: 'Cold', zh: '冷数据' })}</span>
          </>
        ) : null}
        {folded.length < months.length ? (
          <Button small kind="quiet" onClick={() => setUnfolded(!isUnfolded)}>
            {t(
              isUnfolded
                ? { en: 'Group older months by year', zh: '较早的月份按年合并' }
                : { en: 'Show every month', zh: '显示所有月份' },
            )}
          </Button>
        ) : null}
      </div>
    </fieldset>
  );
}
