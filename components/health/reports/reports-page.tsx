'use client';

import { type ReactNode, useState } from 'react';
import { languageNames } from '@/components/alerts/words';
import { useAction } from '@/components/form/use-action';
import { describeSchedule } from '@/components/table-backups/backup/schedule';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import { Time } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { ReportsView } from '@/lib/health/reports/queries';
import { DeliveryBadge } from './delivery-badge';
import { ReportTable } from './report-table';
import { ScheduleForm } from './schedule-form';

function ScheduleSummary({ view: { schedule, channels } }: { view: ReportsView }): ReactNode {
  const t = useT();
  if (!schedule)
    return <p className="text-muted">{t({ en: 'No reports are scheduled.', zh: '尚未设置定时报告。' })}</p>;
  const { cron, timeZone, language, channelIds } = schedule.settings;
  const chosen = channels.filter(({ id }) => channelIds.includes(id));
  return (
    <>
      <p>
        {t(describeSchedule(cron))} · {timeZone} · {t(languageNames[language])}
      </p>
      {cron ? (
        <p>
          {t({ en: 'Next report: ', zh: '下次生成：' })}
          <Time at={schedule.dueAt} exact />
        </p>
      ) : null}
      <p className="flex flex-wrap gap-x-3">
        {t(
          chosen.length > 0
            ? { en: 'Every report goes to:', zh: '每份报告发送到：' }
            : { en: 'Reports are not sent to any channel.', zh: '报告不会发送到任何渠道。' },
        )}
        {chosen.map(({ id, name, obstacle }) => (
          <span key={id} className="flex items-center gap-1 font-medium">
            {name} <DeliveryBadge state={obstacle} />
          </span>
        ))}
      </p>
    </>
  );
}

function CreateButton({ view }: { view: ReportsView }): ReactNode {
  const t = useT();
  const { run, busy, error } = useAction('createHealthReport');
  return (
    <>
      <ErrorNotice error={error} />
      <Button
        small
        kind="primary"
        busy={busy || view.isCreating}
        onClick={() => run({ clusterId: view.clusterId })}
      >
        {t({ en: 'Create now', zh: '立即生成' })}
      </Button>
    </>
  );
}

/** Gives the channels whose names the user may not see a label. */
function labelled(view: ReportsView, name: string): ReportsView {
  if (!view.hidesChannels) return view;
  const named = <T,>(channels: T[]): T[] => channels.map((each) => ({ ...each, name }));
  const rows = view.rows.map((row) => ({ ...row, deliveries: named(row.deliveries) }));
  return { ...view, channels: named(view.channels), rows };
}

export function ReportsPage({
  view: given,
  mayCreate,
  maySchedule,
}: {
  view: ReportsView;
  mayCreate: boolean;
  maySchedule: boolean;
}): ReactNode {
  const t = useT();
  const view = labelled(given, t({ en: 'Alert channel', zh: '通知渠道' }));
  const [isEditing, setEditing] = useState(false);
  const isRetrying = view.rows.some(({ deliveries }) => deliveries.some(({ state }) => state === 'retrying'));
  const edit = t({ en: 'Edit schedule', zh: '编辑计划' });
  return (
    <div className="flex flex-col gap-3">
      <Panel
        title={t({ en: 'Schedule', zh: '计划' })}
        actions={
          maySchedule && (
            <Button small onClick={() => setEditing(true)}>
              {edit}
            </Button>
          )
        }
      >
        <div className="px-4 py-3">
          <ScheduleSummary view={view} />
        </div>
      </Panel>
      <ErrorNotice error={view.error} />
      {view.isCreating ? (
        <Notice kind="info">
          {t({
            en: 'Deck is running the checks for a new report. You can leave this page.',
            zh: 'Deck 正在为新报告执行检查，您可以离开此页面。',
          })}
        </Notice>
      ) : null}
      {isRetrying ? (
        <Notice kind="warning">
          {t({
            en: 'A channel did not accept a report. Alerts → Channels shows the error and what to do.',
            zh: '有渠道未能接收报告。请在“告警 → 通知渠道”中查看错误和处理建议。',
          })}
        </Notice>
      ) : null}
      <Panel
        title={t({ en: 'Health reports', zh: '健康报告' })}
        actions={mayCreate && <CreateButton view={view} />}
      >
        <ReportTable view={view} />
      </Panel>
      <Dialog open={isEditing} onClose={() => setEditing(false)} title={edit}>
        {isEditing ? <ScheduleForm view={view} done={() => setEditing(false)} /> : null}
      </Dialog>
    </div>
  );
}
