'use client';

import type { ReactNode } from 'react';
import { DateField } from '@/components/form/date-field';
import type { Fields } from '@/components/form/use-fields';
import { Button } from '@/components/ui/button';
import { CheckboxField, FieldGroup, SelectField, TextField } from '@/components/ui/field';
import { toggled } from '@/components/ui/toggled';
import { WordOptions } from '@/components/ui/word-options';
import type { ChangeRules } from '@/lib/change-control/policy-schema';
import { exceptionKinds, holdsRunsLabel, weekdays } from '@/lib/change-control/words';
import { useT } from '@/lib/core/i18n/client';

interface Props {
  form: Fields<ChangeRules>;
  index: number;
}

const rowClass = 'flex flex-wrap items-end gap-3 rounded border border-line px-3 py-2';

export function WindowRow({ form, index }: Props): ReactNode {
  const t = useT();
  const path = `windows.${index}` as const;
  const { days, from, to } = form.field(path).value;
  return (
    <fieldset aria-label={t({ en: `Window ${index + 1}`, zh: `时段 ${index + 1}` })} className={rowClass}>
      <FieldGroup
        {...form.group(`${path}.days`)}
        label={{ en: 'Days', zh: '星期' }}
        hidesLabel
        className="flex min-h-8 flex-wrap items-center gap-x-3"
      >
        {weekdays.map((name, at) => (
          <CheckboxField
            key={name.en}
            label={name}
            checked={days.includes(at + 1)}
            onChange={() => form.field(`${path}.days`).onChange(toggled(days, at + 1).sort())}
          />
        ))}
      </FieldGroup>
      <DateField {...form.field(`${path}.from`)} kind="time" required label={{ en: 'From', zh: '开始' }} />
      <DateField
        {...form.field(`${path}.to`)}
        kind="time"
        required
        label={
          to && to <= from ? { en: 'Until (next day)', zh: '结束（次日）' } : { en: 'Until', zh: '结束' }
        }
      />
      <div className="flex h-8 items-center">
        <CheckboxField {...form.box(`${path}.holdsRuns`)} label={holdsRunsLabel} />
      </div>
      <Button onClick={() => form.set({ windows: form.values.windows.toSpliced(index, 1) })}>
        {t({ en: 'Remove', zh: '删除' })}
      </Button>
    </fieldset>
  );
}

export function ExceptionRow({ form, index }: Props): ReactNode {
  const t = useT();
  const path = `exceptions.${index}` as const;
  const from = form.field(`${path}.from`);
  const to = form.field(`${path}.to`);
  const kind = form.field(`${path}.kind`);
  return (
    <fieldset aria-label={t({ en: `Exception ${index + 1}`, zh: `例外 ${index + 1}` })} className={rowClass}>
      <SelectField {...kind} label={{ en: 'Type', zh: '类型' }}>
        <WordOptions words={exceptionKinds} />
      </SelectField>
      <DateField
        {...from}
        kind="day"
        required
        label={{ en: 'First day', zh: '开始日期' }}
        onChange={(typed) => {
          if (to.value === from.value) to.onChange(typed);
          from.onChange(typed);
        }}
      />
      <DateField {...to} kind="day" required label={{ en: 'Last day', zh: '结束日期' }} />
      <TextField {...form.field(`${path}.note`)} label={{ en: 'Note', zh: '备注' }} />
      {kind.value === 'frozen' ? (
        <div className="flex h-8 items-center">
          <CheckboxField {...form.box(`${path}.holdsRuns`)} label={holdsRunsLabel} />
        </div>
      ) : null}
      <Button onClick={() => form.set({ exceptions: form.values.exceptions.toSpliced(index, 1) })}>
        {t({ en: 'Remove', zh: '删除' })}
      </Button>
    </fieldset>
  );
}
