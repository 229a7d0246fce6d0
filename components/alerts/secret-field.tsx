'use client';

import type { ReactNode } from 'react';
import { CheckboxField } from '@/components/ui/field';
import { NewPasswordField } from '@/components/ui/new-password-field';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { PartProps } from './channel-draft';

interface Props extends Pick<PartProps, 'form'> {
  name: 'secret' | 'password';
  label: Text;
  help?: Text;
  /** A secret is already stored. It is never shown. */
  stored: boolean;
}

const kept = {
  en: 'Leave this field empty to keep the current password or signing key.',
  zh: '留空则保留已保存的值。',
};

/** A secret that can be typed, kept as it is stored, or removed. */
export function SecretField({ form, name, label, help, stored }: Props): ReactNode {
  const t = useT();
  return (
    <div className="flex flex-col gap-1">
      <NewPasswordField
        {...form.field(name)}
        label={label}
        disabled={form.values.dropSecret}
        help={[help && t(help), stored && t(kept)].filter(Boolean).join(' ')}
      />
      {stored ? (
        <CheckboxField
          small
          {...form.box('dropSecret')}
          label={{ en: 'Remove the saved value', zh: '删除已保存的值' }}
        />
      ) : null}
    </div>
  );
}
