'use client';

import { type ReactNode, useState } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { useSave } from '@/components/form/use-save';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { useT } from '@/lib/core/i18n/client';
import { hasRole } from '@/lib/core/roles';
import { savedHost } from '@/lib/inventory/hosts/saved';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import { CredentialAddresses } from './credential-addresses';
import { CredentialFacts } from './credential-facts';
import { CredentialField, useCredential } from './credential-field';
import { CredentialForm } from './credential-form';
import type { Logins } from './credentials-panel';

interface Props {
  host: HostRow;
  logins: Logins;
  onChanged: () => void;
  onClose: () => void;
}

function OtherCredential({
  host,
  logins,
  done,
}: Pick<Props, 'host' | 'logins'> & { done: () => void }): ReactNode {
  const others = logins.choices.filter(({ id }) => id !== host.credentialId);
  const credential = useCredential(others);
  const save = useSave('updateHost', savedHost(host));
  return (
    <ActionForm
      send={() => credential.using((credentialId) => save({ hostId: host.id, credentialId }))}
      done={done}
      success={{ en: 'Login changed.', zh: '登录凭据已更换。' }}
      buttonClass="self-end"
    >
      <CredentialField credential={credential} addresses={host.address} port={host.port} />
    </ActionForm>
  );
}

/** How Deck logs in to a host, with the corrections that the user's role allows. Mount it to open it. */
export function HostLogin({ host, logins, onChanged, onClose }: Props): ReactNode {
  const t = useT();
  const [form, setForm] = useState<'replace' | 'addresses' | 'other'>();
  const row = logins.rows.find(({ id }) => id === host.credentialId);
  const done = (): void => {
    onClose();
    onChanged();
  };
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
        {row && form === 'replace' ? <CredentialForm row={row} done={done} /> : null}
        {row && form === 'addresses' ? <CredentialAddresses row={row} done={done} /> : null}
        {form === 'other' ? <OtherCredential host={host} logins={logins} done={done} /> : null}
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
