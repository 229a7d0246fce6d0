'use client';

import { useState } from 'react';
import { ActionForm } from '@/components/form/action-form';
import type { Action } from '@/components/form/use-action';
import type { CredentialInput, CredentialRow } from '@/lib/hosts/credential-schemas';
import { useT } from '@/lib/i18n/client';
import { type CredentialDraft, CredentialFields, emptyCredential, filled } from './credential-fields';

interface Props<T> {
  row?: CredentialRow;
  submit: Action<CredentialInput, T>;
  done: (data: T) => void;
}

export function CredentialForm<T>({ row, submit, done }: Props<T>) {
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
  return (
    <ActionForm
      send={() => submit(filled(draft))}
      done={done}
      success={{ en: 'Credential saved.', zh: '凭据已保存。' }}
    >
      <CredentialFields draft={draft} set={(change) => setDraft({ ...draft, ...change })} />
      {row ? (
        <p className="text-[13px] text-muted">
          {t({
            en: 'Stored secrets are never shown; enter them again.',
            zh: '已保存的机密信息不会显示，请重新输入。',
          })}
          {row.addresses
            ? ` ${t({ en: `They may be sent to ${row.addresses}.`, zh: `允许用于：${row.addresses}。` })}`
            : null}
        </p>
      ) : null}
    </ActionForm>
  );
}
