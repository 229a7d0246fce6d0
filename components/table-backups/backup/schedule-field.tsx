'use client';

import { useState } from 'react';
import { DateField } from '@/components/form/date-field';
import type { Fields } from '@/components/form/use-fields';
import { SelectField, TextField } from '@/components/ui/field';
import { Time } from '@/components/ui/time';
import { zoneProblem } from '@/lib/core/format/typed-zone';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { nextOccurrence } from '@/lib/table-backups/restore-points/schedule';
import { cronOf, onDemand, type Preset, presetOf, presets } from './schedule';

interface Props extends ReturnType<Fields<{ cron: string }>['field']> {
  labels: { schedule: Text; time: Text; cron: Text };
  timeZone: string;
}

type Mode = Preset | 'none' | 'cron';

function choiceOf(cron: string): { cron: string; mode: Mode; time: string } {
  const { preset, time = '04:00' } = presetOf(cron) ?? {};
  return { cron, mode: preset ?? (cron ? 'cron' : 'none'), time };
}

/** Two cells of a grid: how often, and then the time of day or a cron expression. */
export function ScheduleField({ labels, value, timeZone, onChange, ...named }: Props) {
  const t = useT();
  const [chosen, setChosen] = useState(choiceOf(value));
  // The form may have started over with another schedule.
  const { mode, time } = chosen.cron === value ? chosen : choiceOf(value);
  const change = (to: Mode, at: string, typed = value || cronOf('daily', at)) => {
    const cron = to === 'none' ? '' : to === 'cron' ? typed : cronOf(to, at);
    setChosen({ cron, mode: to, time: at });
    onChange(cron);
  };
  const next = zoneProblem(timeZone) ? null : nextOccurrence(value, timeZone, new Date());
  return (
    <>
      <SelectField
        label={labels.schedule}
        help={
          next && (
            <>
              {t({ en: 'Next, in your local time: ', zh: '下次（本地时间）：' })}
              <Time at={next.getTime()} exact />
            </>
          )
        }
        value={mode}
        onChange={(event) => change(event.target.value as Mode, time)}
      >
        {Object.entries(presets).map(([preset, { text }]) => (
          <option key={preset} value={preset}>
            {t(text)}
          </option>
        ))}
        <option value="cron">{t({ en: 'Cron expression', zh: 'cron 表达式' })}</option>
        <option value="none">{t(onDemand)}</option>
      </SelectField>
      {mode === 'none' ? <div /> : null}
      {mode === 'cron' ? (
        <TextField
          mono
          required
          label={labels.cron}
          help={{ en: 'Minute, hour, day, month, weekday.', zh: '依次为分、时、日、月、星期。' }}
          {...named}
          value={value}
          onChange={(event) => change(mode, time, event.target.value)}
        />
      ) : null}
      {mode !== 'none' && mode !== 'cron' ? (
        <DateField
          kind="time"
          {...named}
          required
          label={labels.time}
          value={time}
          onChange={(typed) => change(mode, typed)}
        />
      ) : null}
    </>
  );
}
