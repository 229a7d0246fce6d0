'use client';

import { type ReactNode, useEffect } from 'react';
import { DateField } from '@/components/form/date-field';
import { useFields } from '@/components/form/use-fields';
import { Button } from '@/components/ui/button';
import { Form } from '@/components/ui/form';
import { useT, useZone } from '@/lib/core/i18n/client';
import { isoDate } from '@/lib/core/input/typed-date';
import type { Period } from '@/lib/workspace/workload/types';
import { fieldValue, HOUR_MS, typedPeriod } from '@/lib/workspace/workload/view/period';
import { Choice } from './choice';

const presets = [
  { value: HOUR_MS / 4, en: 'Last 15 min', zh: '最近 15 分钟' },
  { value: HOUR_MS, en: 'Last hour', zh: '最近 1 小时' },
  { value: 6 * HOUR_MS, en: 'Last 6 hours', zh: '最近 6 小时' },
  { value: 24 * HOUR_MS, en: 'Last day', zh: '最近 1 天' },
];
const ends = [
  { name: 'from', en: 'From', zh: '开始' },
  { name: 'to', en: 'To', zh: '结束' },
] as const;

const reversed = { en: 'Enter a start that is before the end.', zh: '开始时间必须早于结束时间。' };

interface Props {
  period: Period;
  now: number;
  onChange: (period: Period) => void;
  /** Chooses the period of this length that ends now. */
  onLatest: (ms: number) => void;
}

/** Chooses a period without dragging. */
export function PeriodPicker({ period, now, onChange, onLatest }: Props): ReactNode {
  const t = useT();
  const zone = useZone();
  const shown = { from: fieldValue(period.from, zone), to: fieldValue(period.to, zone) };
  const form = useFields(shown, {
    check: ({ from, to }) => ({
      from: Boolean(isoDate(to, 'moment')) && !typedPeriod(from, to, zone) && reversed,
    }),
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: the fields follow a period that is chosen in another way
  useEffect(() => form.reset(), [shown.from, shown.to]);
  const submit = (): void => {
    const typed = typedPeriod(form.checked().from, form.checked().to, zone);
    if (typed) onChange(typed);
  };
  return (
    <Form form={form} onSubmit={submit} className="flex flex-wrap items-center gap-x-3 gap-y-2 text-sm">
      <Choice
        label={{ en: 'Period', zh: '时间段' }}
        options={presets}
        value={period.to === now ? period.to - period.from : undefined}
        onChange={onLatest}
      />
      <span className="grow max-md:hidden" />
      {ends.map(({ name, ...label }) => (
        <DateField
          key={name}
          {...form.field(name)}
          kind="moment"
          required
          className="flex-row! flex-wrap items-center gap-x-1.5 max-md:w-full"
          label={<span className="inline-block max-md:w-12">{t(label)}</span>}
          title={zone}
        />
      ))}
      <Button type="submit">{t({ en: 'Show queries', zh: '查看查询' })}</Button>
    </Form>
  );
}
