'use client';

import type { ReactNode } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { DateField } from '@/components/form/date-field';
import { useRequestForm } from '@/components/form/use-request-form';
import { Dialog } from '@/components/ui/dialog';
import { TextField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import type { HealthEntry } from '@/lib/health/types';

interface Props {
  clusterId: string;
  entry: HealthEntry;
  onClose: () => void;
}

/** Returns a local date as a date field writes it. */
function dayIn(days: number): string {
  const date = new Date(Date.now() + days * 86_400_000);
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
}

export function AcceptDialog({ clusterId, entry, onClose }: Props): ReactNode {
  const t = useT();
  const { key, level, subjects } = entry;
  const form = useRequestForm('acceptRisk', {
    values: { reason: '', day: dayIn(level === 'critical' ? 1 : 30) },
    input: ({ reason, day }) => {
      const endsAt = new Date(`${day}T23:59:59`).toJSON();
      return { clusterId, key, level, subjects, reason, endsAt };
    },
    done: onClose,
    success: { en: 'The risk is accepted.', zh: '已接受该风险。' },
  });
  return (
    <Dialog open onClose={onClose} title={t({ en: 'Accept this risk', zh: '接受该风险' })}>
      <ActionForm form={form} verb={{ en: 'Accept', zh: '接受' }}>
        <p className="font-semibold">{t(entry.title)}</p>
        <p className="text-muted">
          {t({
            en: 'The problem stays listed, but does not count in the verdict. It counts again after the end date, or if it spreads or becomes more severe. Its alerts are still sent.',
            zh: '该问题仍会列出，但不再影响健康结论。到期、影响范围扩大或级别升高后，将重新计入。相关告警照常发送。',
          })}
        </p>
        <TextField {...form.field('reason')} required label={{ en: 'Reason', zh: '原因' }} />
        <DateField
          required
          kind="day"
          {...form.field('day', 'endsAt')}
          min={dayIn(0)}
          max={dayIn(365)}
          label={{ en: 'End date', zh: '截止日期' }}
        />
      </ActionForm>
    </Dialog>
  );
}
