'use client';

import type { ReactNode } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { useRequestForm } from '@/components/form/use-request-form';
import { Dialog } from '@/components/ui/dialog';
import { useT } from '@/lib/core/i18n/client';
import { type Environment, environmentOf } from '@/lib/core/names/cluster-environment';
import { EnvironmentField } from './field';

interface Props {
  clusterId: string;
  name: string;
  environment: Environment | undefined;
  onClose: () => void;
}

export default function EnvironmentDialog({ clusterId, name, environment, onClose }: Props): ReactNode {
  const t = useT();
  // No value can be wrong.
  const form = useRequestForm('setEnvironment', {
    values: { environment: environment ?? '' },
    read: { environment: environment ?? null },
    input: (values) => ({ clusterId, environment: environmentOf(values.environment) ?? null }),
    success: { en: 'Environment saved.', zh: '环境已保存。' },
    done: onClose,
  });
  return (
    <Dialog
      open
      onClose={onClose}
      title={t({ en: `Set the environment of ${name}`, zh: `设置 ${name} 的环境` })}
    >
      <ActionForm form={form} verb={{ en: 'Save', zh: '保存' }} onClose={onClose}>
        <EnvironmentField
          help={{
            en: 'Deck shows it in the cluster’s header, reviews and alerts. Nothing changes on the hosts.',
            zh: '环境会显示在集群页头、操作预览和告警中，不会改动主机上的任何内容。',
          }}
          {...form.field('environment')}
        />
      </ActionForm>
    </Dialog>
  );
}
