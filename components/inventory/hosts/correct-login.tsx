'use client';

import { type ReactNode, useId, useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { useSave } from '@/components/form/use-save';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { DialogFooter } from '@/components/ui/dialog-footer';
import { TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { useT } from '@/lib/core/i18n/client';
import type { CredentialChoice } from '@/lib/inventory/hosts/credential-schemas';
import { savedHosts } from '@/lib/inventory/hosts/saved';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import { hasWrongLogin } from '@/lib/inventory/hosts/summary';
import { CredentialField, proposedCredential, useCredential } from './credential-field';
import { emptyCredential, filled } from './credential-fields';

interface Props {
  hosts: HostRow[];
  /** Leaves out the addresses. */
  loginOnly: boolean;
  credentials: CredentialChoice[];
  /** Receives the hosts as they are now. */
  onSaved: (hosts: HostRow[]) => void;
  onClose: () => void;
}

function NodeAddressField(props: {
  host: HostRow;
  value: string;
  onChange: (value: string) => void;
}): ReactNode {
  const t = useT();
  const listId = useId();
  return (
    <>
      <TextField
        label={t({ en: 'Address for nodes', zh: '节点地址' })}
        help={t({
          en: 'Only if the nodes must use a different address from the SSH address.',
          zh: '仅当节点需要使用与 SSH 地址不同的地址时填写。',
        })}
        field="nodeAddress"
        mono
        maxLength={253}
        list={listId}
        value={props.value}
        onChange={(e) => props.onChange(e.target.value)}
      />
      <datalist id={listId}>
        {props.host.facts?.addresses.map((address) => (
          <option key={address} value={address} />
        ))}
      </datalist>
    </>
  );
}

/** Takes the addresses or the login of some hosts again. A single host gets both. */
export function CorrectLogin({ hosts, loginOnly, credentials, onSaved, onClose }: Props): ReactNode {
  const t = useT();
  const [first] = hosts;
  const single = hosts.length === 1 ? first : undefined;
  const [addresses, setAddresses] = useState(
    Object.fromEntries(hosts.map(({ id, address }) => [id, address])),
  );
  const [port, setPort] = useState(String(first?.port ?? 22));
  const [nodeAddress, setNodeAddress] = useState(single?.nodeAddress ?? '');
  const [rejection, setRejection] = useState<HostRow['lastError']>();
  const { username = '', workAs = '', credentialId } = first ?? {};
  const isRejected = hosts.some(hasWrongLogin);
  const credential = useCredential(
    credentials,
    (isRejected && proposedCredential(credentials)) || credentialId,
    loginOnly ? { ...emptyCredential, username, workAs } : undefined,
  );
  const hasLogin = loginOnly || single !== undefined;
  const correct = useSave('correctHosts', savedHosts(hosts));
  const { run, busy, error } = useAction(correct, {
    done: (now) => {
      setRejection(now.find(hasWrongLogin)?.lastError);
      onSaved(now);
    },
  });
  const save = (): void => {
    setRejection(undefined);
    run({
      ids: hosts.map(({ id }) => id),
      ...(!loginOnly && { addresses, ...(Number(port) !== first?.port && { port: Number(port) }) }),
      ...(!loginOnly && single && { nodeAddress }),
      ...(hasLogin && { login: credential.draft ? filled(credential.draft) : credential.id }),
    });
  };
  const title = loginOnly
    ? { en: 'Correct the login', zh: '更正登录信息' }
    : { en: single ? 'Edit host' : 'Edit hosts', zh: '编辑主机' };
  const shown = error ?? rejection;
  return (
    <Dialog open onClose={onClose} title={t(title)}>
      <Form onSubmit={save}>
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
                  field={`addresses.${id}`}
                  mono
                  required
                  maxLength={253}
                  value={addresses[id]}
                  onChange={(e) => setAddresses({ ...addresses, [id]: e.target.value })}
                />
              ))}
            </div>
            <TextField
              label={t({ en: 'SSH port', zh: 'SSH 端口' })}
              field="port"
              type="number"
              min={1}
              max={65535}
              required
              value={port}
              onChange={(e) => setPort(e.target.value)}
            />
          </div>
        )}
        {!loginOnly && single?.facts ? (
          <NodeAddressField host={single} value={nodeAddress} onChange={setNodeAddress} />
        ) : null}
        {hasLogin ? (
          <CredentialField
            credential={credential}
            addresses={Object.values(addresses).join('\n')}
            port={Number(port)}
          />
        ) : null}
        <DialogFooter onClose={onClose} {...(shown && { error: shown })}>
          <Button type="submit" kind="primary" busy={busy}>
            {t({ en: 'Save and check', zh: '保存并检查' })}
          </Button>
        </DialogFooter>
      </Form>
    </Dialog>
  );
}
