'use client';

import { RemoveDialog } from '@/components/form/remove-dialog';
import { post } from '@/components/form/requests';
import { useT } from '@/lib/core/i18n/client';
import type { AccountRef } from '@/lib/workspace/accounts/types';

type Props = AccountRef & { onClose: () => void };

/** Confirms deleting an account. Mount it to open it. */
export function DeleteAccountDialog({ clusterId, name, onClose }: Props) {
  const t = useT();
  return (
    <RemoveDialog
      row={{ id: name }}
      remove={() => post('deleteAccount', { clusterId, name })}
      title={{ en: `Delete ${name}?`, zh: `删除 ${name}？` }}
      action={{ en: 'Delete', zh: '删除' }}
      success={{ en: 'Account deleted.', zh: '账户已删除。' }}
      onClose={onClose}
    >
      <p>
        {t({
          en: 'Clients can no longer sign in with this account. The tables that the account created are not deleted.',
          zh: '客户端将无法再使用该账户登录。该账户创建的表会保留。',
        })}
      </p>
    </RemoveDialog>
  );
}
