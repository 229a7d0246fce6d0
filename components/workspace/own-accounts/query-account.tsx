'use client';

import { ActionForm } from '@/components/form/action-form';
import { useAction } from '@/components/form/use-action';
import { useRequestForm } from '@/components/form/use-request-form';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { TextField } from '@/components/ui/field';
import { Panel } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';

/** Asks for the user's own DolphinDB account. */
export function QueryLogin({ clusterId }: { clusterId: string }) {
  const t = useT();
  // The page reloads, because the query cache holds what the previous account could see.
  const form = useRequestForm('logInToQuery', {
    values: { clusterId, user: '', password: '' },
    done: () => location.reload(),
    failed: (): void => form.set({ password: '' }),
  });
  return (
    <Panel title={t({ en: 'Log in to DolphinDB', zh: '登录 DolphinDB' })}>
      <ActionForm
        form={form}
        verb={{ en: 'Log in', zh: '登录' }}
        className="flex max-w-md flex-col gap-3 p-4"
        buttonClass="self-start"
      >
        <p className="text-muted">
          {t({
            en: 'On this cluster, you run scripts under your own DolphinDB account. Deck keeps the password in memory until you sign out. If you have no account, ask a Deck administrator to add one on Data → Accounts.',
            zh: '在该集群上，脚本以您自己的 DolphinDB 账户执行。Deck 仅在内存中保留密码，您退出登录后即清除。如果还没有账户，请联系 Deck 管理员在“数据 → 账户”页添加。',
          })}
        </p>
        <TextField
          {...form.field('user')}
          label={{ en: 'DolphinDB account', zh: 'DolphinDB 账户' }}
          required
          autoComplete="off"
        />
        <TextField
          {...form.field('password')}
          label={{ en: 'DolphinDB password', zh: 'DolphinDB 密码' }}
          type="password"
          required
          autoComplete="new-password"
        />
      </ActionForm>
    </Panel>
  );
}

/** Names the DolphinDB account that runs the user's scripts. */
export function LoggedInAs({ clusterId, user }: { clusterId: string; user: string }) {
  const t = useT();
  const { run, busy, error } = useAction('logOutOfQuery');
  return (
    <div className="flex flex-wrap items-center gap-3">
      <p className="text-muted">
        {t({ en: `Your scripts run as ${user}.`, zh: `您的脚本以 ${user} 的身份执行。` })}
      </p>
      <Button small busy={busy} onClick={() => run({ clusterId })}>
        {t({ en: 'Log out of DolphinDB', zh: '退出 DolphinDB' })}
      </Button>
      <ErrorNotice error={error} />
    </div>
  );
}
