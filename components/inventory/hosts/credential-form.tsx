'use client';

import { ActionForm } from '@/components/form/action-form';
import { useRequestForm } from '@/components/form/use-request-form';
import { useToast } from '@/components/ui/toast';
import { useT } from '@/lib/core/i18n/client';
import type { CredentialRow } from '@/lib/inventory/hosts/credential-schemas';
import { savedCredential } from '@/lib/inventory/hosts/saved';
import {
  type CredentialDraft,
  emptyCredential,
  filled,
  LoginFields,
  OptionalFields,
  SudoFields,
} from './credential-fields';

interface Props {
  /** The credential to replace. Without it, the form adds one. */
  row?: CredentialRow;
  done: () => void;
}

export function CredentialForm({ row, done }: Props) {
  const t = useT();
  const toast = useToast();
  const saved = (kept: string[]): void => {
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
  const { name, username, kind, sudo, workAs = '' } = row ?? emptyCredential;
  const form = useRequestForm(row ? 'updateCredential' : 'createCredential', {
    values: { ...emptyCredential, name, username, kind, sudo, workAs } as CredentialDraft,
    input: (draft) => ({ ...(row && { credentialId: row.id, workAs: draft.username }), ...filled(draft) }),
    read: row && savedCredential(row),
    done: (result) => saved('kept' in result ? result.kept : []),
    success: { en: 'Credential saved.', zh: '凭据已保存。' },
  });
  const part = { draft: form.values, field: form.field };
  return (
    <ActionForm form={form}>
      <div className="grid grid-cols-2 items-start gap-3">
        <LoginFields {...part} />
        <SudoFields {...part} />
        <OptionalFields {...part} />
      </div>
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
