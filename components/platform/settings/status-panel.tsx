'use client';

import type { ReactNode } from 'react';
import { NumberField } from '@/components/form/number-field';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { StatusSettings } from '@/lib/platform/settings/status';
import { SettingsPanel } from './settings-panel';

interface Field {
  name: keyof StatusSettings;
  label: Text;
  unit: Text;
  help: Text;
}

const fields: Field[] = [
  {
    name: 'watchedS',
    label: { en: 'Polling interval while viewing', zh: '查看时的轮询间隔' },
    unit: { en: 's', zh: '秒' },
    help: {
      en: 'How often Deck polls a cluster’s status while a user has one of that cluster’s pages open.',
      zh: '有人打开集群页面时，Deck 轮询该集群状态的间隔。',
    },
  },
  {
    name: 'idleS',
    label: { en: 'Background polling interval', zh: '平时的轮询间隔' },
    unit: { en: 's', zh: '秒' },
    help: {
      en: 'How often Deck polls a cluster’s status while none of that cluster’s pages are open. Deck also evaluates alerts at this interval.',
      zh: '无人打开集群页面时，Deck 轮询该集群状态的间隔。告警也按此间隔判断。',
    },
  },
  {
    name: 'minutesH',
    label: { en: 'Keep one-minute averages', zh: '每分钟均值保留' },
    unit: { en: 'h', zh: '小时' },
    help: { en: 'Older metrics are reduced to ten-minute averages.', zh: '更早的数据会合并为每十分钟均值。' },
  },
  {
    name: 'historyD',
    label: { en: 'Keep metrics', zh: '历史数据保留' },
    unit: { en: 'days', zh: '天' },
    help: {
      en: 'After a week, metrics are reduced to hourly averages. After this many days, they are deleted.',
      zh: '一周前的数据会合并为每小时均值，超过此天数后删除。',
    },
  },
];

interface Props {
  value: StatusSettings;
  mayEdit: boolean;
}

export function StatusPanel({ value, mayEdit }: Props): ReactNode {
  const t = useT();
  return (
    <SettingsPanel
      title={{ en: 'Live status and history', zh: '实时状态与历史' }}
      mayEdit={mayEdit}
      facts={fields.map(({ name, label, unit }) => [label, `${value[name]} ${t(unit)}`])}
      values={value}
      request="updateMonitoringSettings"
      saved={value}
    >
      {(form) =>
        fields.map(({ name, label, unit, help }) => (
          <NumberField
            key={name}
            required
            label={{ en: `${label.en} (${unit.en})`, zh: `${label.zh}（${unit.zh}）` }}
            help={help}
            {...form.field(name)}
          />
        ))
      }
    </SettingsPanel>
  );
}
