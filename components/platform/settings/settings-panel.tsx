'use client';

import type { ReactNode } from 'react';
import { ActionForm } from '@/components/form/action-form';
import type { Fields } from '@/components/form/use-fields';
import { useRequestForm } from '@/components/form/use-request-form';
import { DialogButton, useCloseDialog } from '@/components/ui/dialog-button';
import { Panel } from '@/components/ui/panel';
import type { InputOf, Replaced } from '@/lib/api/requests';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';

type Name = 'updateGeneralSettings' | 'updateMonitoringSettings' | 'saveTwoFactorPolicy';

interface FormProps<N extends Name> {
  request: N;
  saved: Replaced<N>;
  /** What the form holds when it opens. */
  values: InputOf<N>;
  children: (form: Fields<InputOf<N>>) => ReactNode;
}

interface Props<N extends Name> extends FormProps<N> {
  title: Text;
  /** The stored settings, as label and value. */
  facts: [Text, ReactNode][];
  mayEdit: boolean;
}

function EditForm<N extends Name>({ request, saved, values, children }: FormProps<N>): ReactNode {
  const close = useCloseDialog();
  const form = useRequestForm<Name>(request, {
    values,
    read: saved,
    done: close,
    success: { en: 'Saved.', zh: '已保存。' },
  });
  return (
    <ActionForm form={form} onClose={close}>
      {children(form as never)}
    </ActionForm>
  );
}

/** Settings that are saved together: their values, and their form behind a button. */
export function SettingsPanel<N extends Name>({ title, facts, mayEdit, ...form }: Props<N>): ReactNode {
  const t = useT();
  return (
    <Panel
      title={t(title)}
      actions={
        mayEdit && (
          <DialogButton small label={t({ en: 'Edit…', zh: '编辑…' })} title={t(title)}>
            <EditForm {...form} />
          </DialogButton>
        )
      }
    >
      <dl className="flex flex-col gap-1.5 px-4 py-3">
        {facts.map(([label, value]) => (
          <div key={label.en} className="grid gap-x-4 md:grid-cols-[16rem_1fr]">
            <dt className="text-muted">{t(label)}</dt>
            <dd className="wrap-anywhere">{value}</dd>
          </div>
        ))}
      </dl>
    </Panel>
  );
}
