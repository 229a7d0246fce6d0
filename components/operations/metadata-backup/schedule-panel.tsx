'use client';

import type { ReactNode } from 'react';
import { DetailList } from '@/components/ui/detail-list';
import { DialogButton } from '@/components/ui/dialog-button';
import { Panel } from '@/components/ui/panel';
import { useWhen } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import { ScheduleForm, type ScheduleProps } from './schedule-form';

interface Props extends ScheduleProps {
  /** Time of the next backup, in epoch ms. */
  next: number | undefined;
  mayEdit: boolean;
}

/** Backup schedule, retention and location. */
export function SchedulePanel(props: Props): ReactNode {
  const { value, next, hosts, mayEdit } = props;
  const { enabled, everyHours, keep, baseDir, copyTo, metadataDirs } = value;
  const t = useT();
  const when = useWhen();
  const title = t({ en: 'Schedule and location', zh: '定时与位置' });
  const edit = mayEdit && (
    <DialogButton small wide label={t({ en: 'Edit…', zh: '编辑…' })} title={title}>
      <ScheduleForm {...props} />
    </DialogButton>
  );
  const schedule = enabled
    ? {
        en: `Every ${everyHours} h, keeping the last ${keep}, 4 weekly and 3 monthly`,
        zh: `每 ${everyHours} 小时一次，保留最近 ${keep} 份，以及 4 份周备份和 3 份月备份`,
      }
    : { en: 'Off', zh: '未启用' };
  const copyHost = hosts.find(({ id }) => id === copyTo?.hostId)?.name;
  return (
    <Panel title={title} actions={edit}>
      <div className="px-4 py-3">
        <DetailList
          rows={[
            [{ en: 'Schedule', zh: '定时备份' }, t(schedule)],
            [{ en: 'Next backup', zh: '下次备份' }, next && when.time(new Date(next))],
            [
              { en: 'Location', zh: '位置' },
              baseDir || t({ en: '.deck/backups in each installation', zh: '各安装目录下的 .deck/backups' }),
            ],
            [{ en: 'Copies', zh: '另存到' }, copyTo && [copyHost, copyTo.dir].filter(Boolean).join(':')],
            [
              { en: 'Metadata directories', zh: '元数据目录' },
              metadataDirs?.map(({ alias, dir }) => `${alias}: ${dir}`).join(', ') || undefined,
            ],
          ]}
        />
      </div>
    </Panel>
  );
}
