'use client';

import type { ReactNode } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { useRequestForm } from '@/components/form/use-request-form';
import { Dialog } from '@/components/ui/dialog';
import { madePassword, type PasswordRules } from '@/lib/cluster/records/password';
import { useT } from '@/lib/core/i18n/client';
import { PasswordField } from './password-field';

export interface PasswordProps {
  clusterId: string;
  user: string;
  rules: PasswordRules;
}

/** Changes the password of Deck's account. */
export default function PasswordDialog({
  clusterId,
  user,
  rules,
  onClose,
}: PasswordProps & { onClose: () => void }): ReactNode {
  const t = useT();
  const form = useRequestForm('renewAccountPassword', {
    values: { password: { value: madePassword(rules), isSaved: false } },
    input: ({ password }) => ({ clusterId, password: password.value }),
    success: { en: 'Password changed.', zh: '密码已修改。' },
    done: onClose,
  });
  const title = { en: 'Change password', zh: '修改密码' };
  return (
    <Dialog open onClose={onClose} title={t(title)}>
      <ActionForm form={form} verb={title} onClose={onClose}>
        <PasswordField user={user} form={form} />
        <p>
          {t({
            en: `Applications and start-up scripts that sign in as ${user} will need the new password. Update scripts such as startup.dos before the next restart.`,
            zh: `以 ${user} 登录的程序和启动脚本需改用新密码。请在下次重启前更新 startup.dos 等脚本。`,
          })}
        </p>
      </ActionForm>
    </Dialog>
  );
}
