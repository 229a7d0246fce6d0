'use client';

import { useState } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { post } from '@/components/form/requests';
import { type Action, useAction } from '@/components/form/use-action';
import { useRequestForm } from '@/components/form/use-request-form';
import { Button, buttonClass } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { TextField } from '@/components/ui/field';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { Time } from '@/components/ui/time';
import type { RejectedLogin } from '@/lib/cluster/records/rejected-logins';
import { hasRole, type RoleName } from '@/lib/core/access/roles';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';

export interface RejectedLoginProps {
  login: RejectedLogin;
  title: Text;
  userRole: RoleName;
}

const paused: Record<RejectedLogin['kind'], Text> = {
  dolphindb: {
    en: 'Alerts about node logs and failed jobs are paused. Pages and operations that need to sign in to this cluster are unavailable.',
    zh: '日志告警、作业告警以及需要登录该集群的页面和操作均已暂停。',
  },
  ssh: {
    en: 'Deck has stopped opening SSH connections to this host.',
    zh: 'Deck 不再与该主机建立新的 SSH 连接。',
  },
  sudo: {
    en: 'Deck has stopped sending this password to the host, for sudo and for SSH.',
    zh: 'Deck 不再向该主机发送此密码，无论用于 sudo 还是 SSH。',
  },
};

function NewPasswordDialog({ login, onClose }: { login: RejectedLogin; onClose: () => void }) {
  const t = useT();
  const { kind, targetId, user, name, credential } = login;
  const form = useRequestForm(kind === 'dolphindb' ? 'enterClusterPassword' : 'enterHostPassword', {
    values: { password: '' },
    input: (typed) => ({
      ...typed,
      ...(kind === 'dolphindb' ? { clusterId: targetId } : { hostId: targetId, kind }),
    }),
    success: { en: 'Password saved.', zh: '密码已保存。' },
    done: onClose,
  });
  return (
    <Dialog open onClose={onClose} title={t({ en: 'Enter the new password', zh: '输入新密码' })}>
      <ActionForm form={form} verb={{ en: 'Test and save', zh: '验证并保存' }} onClose={onClose}>
        <TextField
          {...form.field('password')}
          label={{ en: `Password of ${user} on ${name}`, zh: `${user} 在 ${name} 上的密码` }}
          help={{
            en: 'Deck tries this password once and saves it only if the login succeeds.',
            zh: 'Deck 会尝试登录一次，成功后才保存。',
          }}
          type="password"
          required
          autoComplete="off"
        />
        {credential && credential.hosts > 1 ? (
          <p>
            {t({
              en: `The credential “${credential.name}” is shared by ${credential.hosts} hosts. Only those that accept the new password get it.`,
              zh: `凭据“${credential.name}”由 ${credential.hosts} 台主机共用，只有接受新密码的主机才会改用新密码。`,
            })}
          </p>
        ) : null}
      </ActionForm>
    </Dialog>
  );
}

const retry: Action<RejectedLogin, unknown> = ({ kind, targetId }) =>
  kind === 'dolphindb'
    ? post('retryClusterLogin', { clusterId: targetId })
    : post('retryHostLogin', { hostId: targetId, kind });

/** One rejected secret, with the two ways to fix it. */
export function RejectedLoginNotice({ login, title, userRole }: RejectedLoginProps) {
  const t = useT();
  const { kind, at, seen, credential } = login;
  const [isEntering, setEntering] = useState(false);
  const { run, busy, error } = useAction(retry, {
    success: { en: 'Signed in.', zh: '登录成功。' },
  });
  const needsOperator =
    !hasRole(userRole, 'operator') &&
    t({ en: 'Ask an operator or administrator.', zh: '请联系操作员或管理员。' });
  const needsAdministrator =
    !hasRole(userRole, 'administrator') &&
    t({ en: 'Only administrators can change credentials.', zh: '只有管理员可以修改凭据。' });
  const fix =
    kind === 'ssh' && credential?.isKey ? (
      <Link className={buttonClass('primary', true)} href="/hosts#credentials">
        {t({ en: 'Replace the key under Credentials', zh: '在“凭据”中更新密钥' })}
      </Link>
    ) : (
      <Button
        small
        kind="primary"
        blocked={credential ? needsAdministrator : needsOperator}
        onClick={() => setEntering(true)}
      >
        {t({ en: 'Enter new password…', zh: '输入新密码…' })}
      </Button>
    );
  return (
    <>
      <Notice
        kind="warning"
        title={t(title)}
        action={
          <div className="flex gap-2">
            {fix}
            <Button small busy={busy} blocked={needsOperator} onClick={() => run(login)}>
              {t({ en: 'Try again', zh: '重试' })}
            </Button>
          </div>
        }
      >
        <p>{t(paused[kind])}</p>
        <p className="break-words text-sm">
          <Time at={at} /> · <code>{seen}</code>
        </p>
      </Notice>
      <ErrorNotice error={error} />
      {isEntering ? <NewPasswordDialog login={login} onClose={() => setEntering(false)} /> : null}
    </>
  );
}
