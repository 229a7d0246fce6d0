'use client';

import type { ReactNode } from 'react';
import { NumberField } from '@/components/form/number-field';
import { useT } from '@/lib/core/i18n/client';
import type { GeneralSettings } from '@/lib/platform/settings/settings';
import { SettingsPanel } from './settings-panel';

interface Props {
  value: GeneralSettings;
  mayEdit: boolean;
}

export function ConfigurationPanel({ value, mayEdit }: Props): ReactNode {
  const t = useT();
  return (
    <SettingsPanel
      title={{ en: 'Configuration', zh: '集群配置' }}
      mayEdit={mayEdit}
      facts={[
        [
          { en: 'Check for drift', zh: '检查配置漂移' },
          t({ en: `every ${value.driftMinutes} min`, zh: `每 ${value.driftMinutes} 分钟` }),
        ],
      ]}
      values={{ driftMinutes: value.driftMinutes }}
      request="updateGeneralSettings"
      saved={value}
    >
      {(form) => (
        <NumberField
          {...form.field('driftMinutes')}
          required
          label={{ en: 'Compare every (min)', zh: '配置比对间隔（分钟）' }}
          help={{
            en: 'How often Deck checks for configuration changes made outside Deck (drift). Deck compares its saved configuration with the configuration stored by the controllers and with the files on the hosts.',
            zh: '每隔多久检查一次配置是否在 Deck 之外被修改。Deck 会将自己保存的配置与控制节点保存的配置及各主机上的文件进行比对。',
          }}
        />
      )}
    </SettingsPanel>
  );
}
