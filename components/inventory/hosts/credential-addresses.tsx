'use client';

import { useState } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { useSave } from '@/components/form/use-save';
import { TextAreaField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import type { CredentialRow } from '@/lib/inventory/hosts/credential-schemas';
import { savedCredential } from '@/lib/inventory/hosts/saved';

interface Props {
  row: CredentialRow;
  done: () => void;
}

/** Edits the addresses that a credential may be sent to. */
export function CredentialAddresses({ row, done }: Props) {
  const t = useT();
  const [addresses, setAddresses] = useState(row.addresses);
  const save = useSave('saveCredentialAddresses', savedCredential(row));
  return (
    <ActionForm
      send={() => save({ credentialId: row.id, addresses })}
      done={done}
      success={{ en: 'Addresses saved.', zh: '地址已保存。' }}
      buttonClass="self-end"
    >
      <TextAreaField
        field="addresses"
        label={t({ en: 'Allowed addresses', zh: '允许的地址' })}
        rows={5}
        mono
        placeholder="10.0.0.[80-99], db7.example.com:2222"
        value={addresses}
        onChange={(e) => setAddresses(e.target.value)}
        help={t({
          en: 'Operators can use this credential only for hosts at these addresses. Write a range as 10.0.0.[80-99]. For an SSH port other than 22, write host:port. When an administrator adds a host with this credential, Deck adds the host’s address to this list.',
          zh: '操作员只能用此凭据添加位于这些地址的主机。地址范围写作 10.0.0.[80-99]；SSH 端口不是 22 时写作“主机:端口”。管理员用此凭据添加主机时，该主机的地址会自动加入此列表。',
        })}
      />
    </ActionForm>
  );
}
