'use client';

import { useState } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { type Action, send } from '@/components/form/use-action';
import { useSave } from '@/components/form/use-save';
import { useToast } from '@/components/ui/toast';
import { useT } from '@/lib/core/i18n/client';
import type { CredentialInput, CredentialRow } from '@/lib/inventory/hosts/credential-schemas';
import { savedCredential } from '@/lib/inventory/hosts/saved';
import { type CredentialDraft, CredentialFields, emptyCredential, filled } from './credential-fields';

interface Props {
  /** The credential to replace. Without it, the form adds one. */
  row?: CredentialRow;
  done: () => void;
}

export function CredentialForm({ row, done }: Props) {
  const t = useT();
  const [draft, setDraft] = useState<CredentialDraft>(() =>
    row
      ? {
          ...emptyCredential,
          name: row.name,
          username: row.username,
          kind: row.kind as CredentialDraft['kind'],
          sudo: row.sudo as CredentialDraft['sudo'],
          workAs: row.workAs ?? '',
        }
      : emptyCredential,
  );
  const toast = useToast();
  const replace = useSave('updateCredential', savedCredential(row ?? { ...draft, addresses: '' }));
  const submit: Action<CredentialInput, { id?: string; kept?: string[] }> = (login) =>
    row
      ? replace({ credentialId: row.id, workAs: login.username, ...login })
      : send('createCredential', login);
  const saved = ({ kept = [] }: { kept?: string[] }): void => {
    const names = kept.join(', ');
    if (names)
      toast(
        'info',
        t({
          en: `These hosts did not accept the new login, and keep the old one in a copy of the credential: ${names}.`,
          zh: `以下主机未接受新的登录信息，将通过该凭据的副本继续使用原登录信息：${names}。`,
        }),
      );
    done();
  };
  return (
    <ActionForm
      send={() => submit(filled(draft))}
      done={saved}
      success={{ en: 'Credential saved.', zh: '凭据已保存。' }}
    >
      <CredentialFields draft={draft} set={(change) => setDraft({ ...draft, ...change })} />
      {row ? (
        <p className="text-sm text-muted">
          {t({
            en: 'Deck never shows stored passwords or keys, so enter them again. It tries new ones on the hosts before it saves them.',
            zh: '已保存的密码和私钥不会显示，请重新输入。新的密码或私钥会先在主机上验证，再保存。',
          })}
          {row.addresses
            ? ` ${t({ en: `Allowed addresses: ${row.addresses}.`, zh: `允许的地址：${row.addresses}。` })}`
            : null}
        </p>
      ) : null}
    </ActionForm>
  );
}
