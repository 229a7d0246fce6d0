'use client';

import { useRouter } from 'next/navigation';
import { useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { NewPasswordField } from '@/components/ui/new-password-field';
import { Panel } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';
import { passwordHelp } from '@/lib/identity/auth/password-rules';

/** The signed-in user's own password; a change signs them out everywhere. */
export function OwnPasswordPanel() {
  const t = useT();
  const router = useRouter();
  const [current, setCurrent] = useState('');
  const [next, setNext] = useState('');
  const { run, busy, error } = useAction('changeOwnPassword', {
    done: () => router.push('/sign-in'),
    success: { en: 'Password changed. Sign in again.', zh: '密码已修改，请重新登录。' },
  });
  return (
    <Panel title={t({ en: 'Your password', zh: '我的密码' })}>
      <Form className="flex max-w-md flex-col gap-3 p-4" onSubmit={() => run({ current, next })}>
        <TextField
          field="current"
          label={t({ en: 'Current password', zh: '当前密码' })}
          type="password"
          required
          autoComplete="current-password"
          value={current}
          onChange={(e) => setCurrent(e.target.value)}
        />
        <NewPasswordField
          field="next"
          label={t({ en: 'New password', zh: '新密码' })}
          required
          value={next}
          onChange={(e) => setNext(e.target.value)}
          help={t(passwordHelp)}
        />
        <ErrorNotice error={error} />
        <div>
          <Button type="submit" busy={busy}>
            {t({ en: 'Change password', zh: '修改密码' })}
          </Button>
        </div>
      </Form>
    </Panel>
  );
}
