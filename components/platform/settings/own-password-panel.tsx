'use client';

import { useRouter } from 'next/navigation';
import { ActionForm } from '@/components/form/action-form';
import { useRequestForm } from '@/components/form/use-request-form';
import { TextField } from '@/components/ui/field';
import { NewPasswordField } from '@/components/ui/new-password-field';
import { Panel } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';
import { passwordHelp } from '@/lib/identity/auth/password-rules';

/** The signed-in user's own password; a change signs them out everywhere. */
export function OwnPasswordPanel() {
  const t = useT();
  const router = useRouter();
  const form = useRequestForm('changeOwnPassword', {
    values: { current: '', next: '' },
    done: () => router.push('/sign-in'),
    success: { en: 'Password changed. Sign in again.', zh: '密码已修改，请重新登录。' },
  });
  return (
    <Panel title={t({ en: 'Your password', zh: '我的密码' })}>
      <ActionForm
        form={form}
        verb={{ en: 'Change password', zh: '修改密码' }}
        kind="plain"
        className="flex max-w-md flex-col gap-3 p-4"
        buttonClass="self-start"
      >
        <TextField
          {...form.field('current')}
          label={{ en: 'Current password', zh: '当前密码' }}
          type="password"
          required
          autoComplete="current-password"
        />
        <NewPasswordField
          {...form.field('next')}
          label={{ en: 'New password', zh: '新密码' }}
          required
          help={passwordHelp}
        />
      </ActionForm>
    </Panel>
  );
}
