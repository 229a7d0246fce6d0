'use client';

import type { ReactNode } from 'react';
import { DateField } from '@/components/form/date-field';
import { Button } from '@/components/ui/button';
import { TextField } from '@/components/ui/field';
import { Notice } from '@/components/ui/notice';
import { useWhen } from '@/components/ui/time';
import type { Freeze } from '@/lib/change-control/calendar';
import type { Control } from '@/lib/change-control/schemas';
import { aheadText } from '@/lib/change-control/words';
import { useT, useZone } from '@/lib/core/i18n/client';
import { type CheckedTerms, fieldValue, type Terms, type TermsForm } from './start-terms';

interface Props {
  control: Control;
  form: TermsForm;
  verdict: CheckedTerms;
}

const HOUR_MS = 3_600_000;

function FrozenNotice({ freeze: { to }, onPostpone }: { freeze: Freeze; onPostpone: (at: number) => void }) {
  const t = useT();
  const { time } = useWhen();
  const until = to && time(new Date(to));
  return (
    <Notice
      kind="warning"
      action={
        to ? (
          <Button small onClick={() => onPostpone(to)}>
            {t({ en: 'Wait until the freeze ends', zh: '等冻结期结束后执行' })}
          </Button>
        ) : undefined
      }
    >
      {until
        ? t({
            en: `A change freeze blocks this run until ${until}.`,
            zh: `${until} 之前处于冻结期，不能执行该任务。`,
          })
        : t({
            en: 'This operation cannot start because of a change freeze that will last at least five more weeks.',
            zh: '冻结期还将持续至少五周，期间不能执行该任务。',
          })}
    </Notice>
  );
}

function AheadNotice({ freeze, control }: { freeze: Freeze; control: Control }) {
  const t = useT();
  const begins = useWhen().time(new Date(freeze.from));
  return <Notice kind="warning">{t(aheadText(control, freeze, begins))}</Notice>;
}

/** Opens the field for the start time. */
export function ChooseTime({ form }: Pick<Props, 'form'>): ReactNode {
  const { terms } = form.values;
  const t = useT();
  const zone = useZone();
  if (terms.when !== undefined) return null;
  return (
    <Button
      small
      className="w-fit"
      onClick={() => form.set({ terms: { ...terms, when: fieldValue(Date.now() + HOUR_MS, zone) } })}
    >
      {t({ en: 'Choose a time…', zh: '选择时间…' })}
    </Button>
  );
}

/** When a run starts: freezes, the start time and an administrator's override. */
export function StartFields({ control, form, verdict: { freeze, ahead, options, why } }: Props): ReactNode {
  const t = useT();
  const zone = useZone();
  const { terms } = form.values;
  const change = (part: Partial<Terms>): void => form.set({ terms: { ...terms, ...part } });
  const startAt = (at: number) => change({ when: fieldValue(at, zone) });
  const when = form.group('terms.when', 'startAt');
  return (
    <>
      {freeze ? <FrozenNotice freeze={freeze} onPostpone={startAt} /> : null}
      {ahead ? <AheadNotice freeze={ahead} control={control} /> : null}
      {terms.when === undefined ? null : (
        <div className="flex items-start gap-2">
          <DateField
            kind="moment"
            {...when}
            error={when.error ?? (options.startAt ? undefined : why)}
            label={{ en: `Start time (${zone})`, zh: `开始时间（${zone}）` }}
            help={{
              en: 'Deck repeats all checks at the scheduled start time.',
              zh: '届时 Deck 会重新执行全部检查。',
            }}
            value={terms.when}
            onChange={(next) => change({ when: next })}
          />
          <Button className="mt-7" onClick={() => change({ when: undefined })}>
            {t({ en: 'Clear the time', zh: '清除时间' })}
          </Button>
        </div>
      )}
      {freeze && control.mayOverride ? (
        <TextField
          label={{ en: 'Reason to override the freeze', zh: '在冻结期内强制执行的原因' }}
          help={{
            en: 'Deck writes your reason for overriding the change freeze to the audit log and sends the reason to the alert channels.',
            zh: '原因将写入审计日志，并发送到告警渠道。',
          }}
          {...form.group('terms.reason', 'overrideReason')}
          value={terms.reason}
          onChange={({ target }) => change({ reason: target.value })}
        />
      ) : null}
    </>
  );
}
