'use client';

import type { ReactNode } from 'react';
import { languageNames } from '@/components/alerts/words';
import { ActionForm } from '@/components/form/action-form';
import { useRequestForm } from '@/components/form/use-request-form';
import { ZoneField } from '@/components/form/zone-field';
import { ScheduleField } from '@/components/table-backups/backup/schedule-field';
import { CheckboxField, FieldGroup, SelectField } from '@/components/ui/field';
import { toggled } from '@/components/ui/toggled';
import { WordOptions } from '@/components/ui/word-options';
import { typedForm } from '@/lib/core/format/offset-zone';
import { useLocale, useT, useZone } from '@/lib/core/i18n/client';
import type { ReportsView } from '@/lib/health/reports/queries';
import type { ReportSettings } from '@/lib/health/reports/types';
import { DeliveryBadge } from './delivery-badge';

const labels = {
  schedule: { en: 'Schedule', zh: '计划' },
  time: { en: 'Time of day', zh: '时间' },
  cron: { en: 'Cron expression', zh: 'cron 表达式' },
};

export function ScheduleForm({ view, done }: { view: ReportsView; done: () => void }): ReactNode {
  const t = useT();
  const defaults: ReportSettings = {
    // Feishu limits messages on the hour.
    cron: '7 8 * * *',
    timeZone: typedForm(useZone()),
    language: useLocale(),
    channelIds: [],
  };
  const channels = view.channels.filter(({ obstacle }) => !obstacle || obstacle === 'off');
  const form = useRequestForm('setHealthReportSchedule', {
    values: view.schedule?.settings ?? defaults,
    read: view.saved,
    input: (settings) => ({
      ...settings,
      channelIds: channels.map(({ id }) => id).filter((id) => settings.channelIds.includes(id)),
      clusterId: view.clusterId,
    }),
    done,
    success: { en: 'Schedule saved.', zh: '计划已保存。' },
  });
  const { timeZone, channelIds } = form.values;
  return (
    <ActionForm form={form}>
      <div className="grid gap-3 md:grid-cols-2">
        <ScheduleField {...form.field('cron')} labels={labels} timeZone={timeZone} />
        <ZoneField {...form.field('timeZone')} />
        <SelectField label={{ en: 'Language', zh: '语言' }} {...form.field('language')}>
          <WordOptions words={languageNames} />
        </SelectField>
      </div>
      <FieldGroup {...form.group('channelIds')} label={{ en: 'Send to', zh: '发送到' }}>
        {channels.map(({ id, name, obstacle }) => (
          <CheckboxField
            key={id}
            checked={channelIds.includes(id)}
            onChange={() => form.set({ channelIds: toggled(channelIds, id) })}
          >
            {name} <DeliveryBadge state={obstacle} />
          </CheckboxField>
        ))}
        {view.hidesChannels ? (
          <p className="text-muted">
            {t({
              en: 'Your access is limited to some clusters, so you cannot see the channels’ names. Ask an administrator of Deck to add a channel to this schedule.',
              zh: '您只能访问部分集群，因此看不到通知渠道的名称。如需为该计划添加渠道，请联系 Deck 管理员。',
            })}
          </p>
        ) : null}
        {channels.length === 0 && !view.hidesChannels ? (
          <p className="text-muted">
            {t({
              en: 'This cluster has no channel, so reports stay in Deck. An administrator of Deck can add one under Alerts → Channels.',
              zh: '该集群没有可用的通知渠道，报告仅保存在 Deck 中。Deck 管理员可在“告警 → 通知渠道”中添加。',
            })}
          </p>
        ) : null}
      </FieldGroup>
    </ActionForm>
  );
}
