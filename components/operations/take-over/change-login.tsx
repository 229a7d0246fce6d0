'use client';

import { ActionForm } from '@/components/form/action-form';
import { useRequestForm } from '@/components/form/use-request-form';
import { CredentialField, firstLogin, useNewCredential } from '@/components/inventory/hosts/credential-field';
import { Dialog } from '@/components/ui/dialog';
import { useT } from '@/lib/core/i18n/client';
import { locationOf } from '@/lib/inventory/hosts/address-range';
import type { CredentialChoice } from '@/lib/inventory/hosts/credential-schemas';
import type { HostRow } from '@/lib/inventory/hosts/schemas';

/** What the dialog needs from the page. */
export interface LoginChoices {
  hosts: HostRow[];
  credentials: CredentialChoice[];
  onSaved: () => void;
}

interface Props extends LoginChoices {
  of: { id: string }[];
  onClose: () => void;
}

/** Assigns a stored or new credential to several hosts at once. */
export function ChangeLogin({ of, hosts, credentials, onSaved, onClose }: Props) {
  const t = useT();
  const own = hosts.filter((host) => of.some(({ id }) => id === host.id));
  const form = useNewCredential(
    useRequestForm('repairForTakeOver', {
      values: { login: firstLogin(credentials, own[0]?.credentialId) },
      input: ({ login }) => ({ repair: { kind: 'login' as const, hosts: of, credentialId: login.id } }),
      done() {
        onClose();
        onSaved();
      },
      success: { en: 'Login changed.', zh: '登录凭据已更换。' },
    }),
  );
  return (
    <Dialog open onClose={onClose} title={t({ en: 'Change login', zh: '更换登录凭据' })}>
      <ActionForm form={form} verb={{ en: 'Save and scan again', zh: '保存并重新扫描' }}>
        <p>
          {t({ en: 'Hosts: ', zh: '主机：' })}
          {own.map(({ name }) => name).join(', ')}
        </p>
        <CredentialField
          form={form}
          offered={credentials}
          addresses={own.map(locationOf).join('\n')}
          port={22}
        />
      </ActionForm>
    </Dialog>
  );
}
