'use client';

import { type ReactNode, useId, useState } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { NumberField } from '@/components/form/number-field';
import { useRequestForm } from '@/components/form/use-request-form';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Options, TextField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import type { CredentialChoice } from '@/lib/inventory/hosts/credential-schemas';
import { savedHosts } from '@/lib/inventory/hosts/saved';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import { hasWrongLogin } from '@/lib/inventory/hosts/summary';
import { CredentialField, firstLogin, NEW, proposedCredential } from './credential-field';
import { filled } from './credential-fields';

interface Props {
  hosts: HostRow[];
  /** Leaves out the addresses. */
  loginOnly: boolean;
  credentials: CredentialChoice[];
  /** Receives the hosts as they are now. */
  onSaved: (hosts: HostRow[]) => void;
  onClose: () => void;
}

/** Takes the addresses or the login of some hosts again. A single host gets both. */
export function CorrectLogin({ hosts, loginOnly, credentials, onSaved, onClose }: Props): ReactNode {
  const t = useT();
  const [first] = hosts;
  const single = hosts.length === 1 ? first : undefined;
  const listId = useId();
  const [rejection, setRejection] = useState<HostRow['lastError']>();
  const { username = '', workAs = '', credentialId, port = 22 } = first ?? {};
  const proposed = hosts.some(hasWrongLogin) && proposedCredential(credentials);
  const hasLogin = loginOnly || single !== undefined;
  const form = useRequestForm('correctHosts', {
    values: {
      addresses: Object.fromEntries(hosts.map(({ id, address }) => [id, address])),
      port,
      nodeAddress: single?.nodeAddress ?? '',
      login: {
        ...firstLogin(credentials, proposed || credentialId),
        ...(loginOnly && { id: NEW, username, workAs }),
      },
    },
    input: ({ addresses, nodeAddress, login, ...typed }) => ({
      ids: hosts.map(({ id }) => id),
      ...(!loginOnly && { addresses, ...(typed.port !== port && typed), ...(single && { nodeAddress }) }),
      ...(hasLogin && { login: login.id === NEW ? filled(login) : login.id }),
    }),
    read: savedHosts(hosts),
    done(now) {
      setRejection(now.find(hasWrongLogin)?.lastError);
      onSaved(now);
    },
  });
  const title = loginOnly
    ? { en: 'Correct the login', zh: '更正登录信息' }
    : { en: single ? 'Edit host' : 'Edit hosts', zh: '编辑主机' };
  return (
    <Dialog open onClose={onClose} title={t(title)}>
      <ActionForm form={form} verb={{ en: 'Save and check', zh: '保存并检查' }} onClose={onClose}>
        {loginOnly ? (
          <p className="break-words font-mono text-sm">{hosts.map(({ name }) => name).join(', ')}</p>
        ) : (
          <div className="grid grid-cols-[minmax(0,1fr)_7rem] items-start gap-3">
            <div className="flex flex-col gap-3">
              {hosts.map(({ id, name }) => (
                <TextField
                  key={id}
                  label={t(
                    single
                      ? { en: 'SSH address', zh: 'SSH 地址' }
                      : { en: `SSH address of ${name}`, zh: `${name} 的 SSH 地址` },
                  )}
                  {...form.field(`addresses.${id}`)}
                  mono
                  required
                />
              ))}
            </div>
            <NumberField {...form.field('port')} label={{ en: 'SSH port', zh: 'SSH 端口' }} required />
          </div>
        )}
        {!loginOnly && single?.facts ? (
          <>
            <TextField
              {...form.field('nodeAddress')}
              label={{ en: 'Address for nodes', zh: '节点地址' }}
              help={{
                en: 'Only if the nodes must use a different address from the SSH address.',
                zh: '仅当节点需要使用与 SSH 地址不同的地址时填写。',
              }}
              mono
              list={listId}
            />
            <datalist id={listId}>
              <Options of={single.facts.addresses} />
            </datalist>
          </>
        ) : null}
        {hasLogin ? (
          <CredentialField
            form={form}
            offered={credentials}
            addresses={Object.values(form.values.addresses).join('\n')}
            port={form.values.port}
          />
        ) : null}
        <ErrorNotice error={form.busy || form.error ? undefined : rejection} />
      </ActionForm>
    </Dialog>
  );
}
