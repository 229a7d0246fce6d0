'use client';

import { type ReactNode, useState } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { useRequestForm } from '@/components/form/use-request-form';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { hasRole } from '@/lib/core/access/roles';
import { useT } from '@/lib/core/i18n/client';
import { savedHost } from '@/lib/inventory/hosts/saved';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import { CredentialAddresses } from './credential-addresses';
import { CredentialFacts } from './credential-facts';
import { CredentialField, firstLogin, useNewCredential } from './credential-field';
import { CredentialForm } from './credential-form';
import type { Logins } from './credentials-panel';

interface Props {
  host: HostRow;
  logins: Logins;
  onClose: () => void;
}

function OtherCredential({ host, logins, onClose }: Props): ReactNode {
  const others = logins.choices.filter(({ id }) => id !== host.credentialId);
  const form = useNewCredential(
    useRequestForm('updateHost', {
      values: { login: firstLogin(others) },
      input: ({ login }) => ({ hostId: host.id, credentialId: login.id }),
      read: savedHost(host),
      done: onClose,
      success: { en: 'Login changed.', zh: '登录凭据已更换。' },
    }),
  );
  return (
    <ActionForm form={form} buttonClass="self-end">
      <CredentialField form={form} offered={others} addresses={host.address} port={host.port} />
    </ActionForm>
  );
}

/** How Deck logs in to a host, with the corrections that the user's role allows. Mount it to open it. */
export function HostLogin({ host, logins, onClose }: Props): ReactNode {
  const t = useT();
  const [form, setForm] = useState<'replace' | 'addresses' | 'other'>();
  const row = logins.rows.find(({ id }) => id === host.credentialId);
  return (
    <Dialog open onClose={onClose} title={t({ en: `Login of ${host.name}`, zh: `${host.name} 的登录信息` })}>
      <div className="flex flex-col gap-3">
        {row && !form ? <CredentialFacts row={row} hostKey={host.hostKey} /> : null}
        {row && row.hosts > 1 && form !== 'other' ? (
          <p className="text-muted">
            {t({
              en: `${row.hosts} hosts share this credential. A new password or key applies to those that accept it.`,
              zh: `该凭据由 ${row.hosts} 台主机共用，新密码或密钥只用于接受它的主机。`,
            })}
          </p>
        ) : null}
        {row && form === 'replace' ? <CredentialForm row={row} done={onClose} /> : null}
        {row && form === 'addresses' ? <CredentialAddresses row={row} done={onClose} /> : null}
        {form === 'other' ? <OtherCredential host={host} logins={logins} onClose={onClose} /> : null}
        {!form && hasRole(logins.role, 'operator') ? (
          <div className="flex flex-wrap justify-end gap-2">
            <Button onClick={() => setForm('other')}>
              {t({ en: 'Use another credential', zh: '改用其他凭据' })}
            </Button>
            {row && logins.role === 'administrator' ? (
              <>
                <Button onClick={() => setForm('addresses')}>{t({ en: 'Addresses', zh: '适用地址' })}</Button>
                <Button kind="primary" onClick={() => setForm('replace')}>
                  {t({ en: 'Replace', zh: '更新' })}
                </Button>
              </>
            ) : null}
          </div>
        ) : null}
      </div>
    </Dialog>
  );
}
