'use client';

import { useRouter } from 'next/navigation';
import { type ReactNode, useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { DialogFooter } from '@/components/ui/dialog-footer';
import { Form } from '@/components/ui/form';
import { madePassword, type PasswordRules } from '@/lib/cluster/records/password';
import { useT } from '@/lib/core/i18n/client';
import { type NewSecret, PasswordField } from './password-field';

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
  const router = useRouter();
  const [password, setPassword] = useState<NewSecret>(() => ({ value: madePassword(rules), isSaved: false }));
  const { run, busy, error } = useAction('renewAccountPassword', {
    success: { en: 'Password changed.', zh: '密码已修改。' },
    done: () => {
      onClose();
      router.refresh();
    },
  });
  const title = t({ en: 'Change password', zh: '修改密码' });
  return (
    <Dialog open onClose={onClose} title={title}>
      <Form onSubmit={() => run({ clusterId, password: password.value })}>
        <PasswordField user={user} password={password} onChange={setPassword} />
        <p>
          {t({
            en: `Applications and start-up scripts that sign in as ${user} will need the new password. Update scripts such as startup.dos before the next restart.`,
            zh: `以 ${user} 登录的程序和启动脚本需改用新密码。请在下次重启前更新 startup.dos 等脚本。`,
          })}
        </p>
        <DialogFooter onClose={onClose} {...(error && { error })}>
          <Button type="submit" kind="primary" busy={busy}>
            {title}
          </Button>
        </DialogFooter>
      </Form>
    </Dialog>
  );
}
