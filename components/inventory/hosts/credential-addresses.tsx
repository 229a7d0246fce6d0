'use client';

import { ActionForm } from '@/components/form/action-form';
import { useRequestForm } from '@/components/form/use-request-form';
import { TextAreaField } from '@/components/ui/field';
import type { CredentialRow } from '@/lib/inventory/hosts/credential-schemas';
import { savedCredential } from '@/lib/inventory/hosts/saved';

interface Props {
  row: CredentialRow;
  done: () => void;
}

/** Edits the addresses that a credential may be sent to. */
export function CredentialAddresses({ row, done }: Props) {
  const form = useRequestForm('saveCredentialAddresses', {
    values: { credentialId: row.id, addresses: row.addresses },
    read: savedCredential(row),
    done,
    success: { en: 'Addresses saved.', zh: '地址已保存。' },
  });
  return (
    <ActionForm form={form} buttonClass="self-end">
      <TextAreaField
        {...form.field('addresses')}
        label={{ en: 'Allowed addresses', zh: '允许的地址' }}
        rows={5}
        mono
        placeholder="10.0.0.[80-99], db7.example.com:2222"
        help={{
          en: 'Operators can use this credential only for hosts at these addresses. Write a range as 10.0.0.[80-99]. For an SSH port other than 22, write host:port. When an administrator adds a host with this credential, Deck adds the host’s address to this list.',
          zh: '操作员只能用此凭据添加位于这些地址的主机。地址范围写作 10.0.0.[80-99]；SSH 端口不是 22 时写作“主机:端口”。管理员用此凭据添加主机时，该主机的地址会自动加入此列表。',
        }}
      />
    </ActionForm>
  );
}
