'use client';

import { Pencil } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { useState } from 'react';
import { type Action, useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { useT } from '@/lib/core/i18n/client';
import type { CredentialChoice, CredentialInput } from '@/lib/inventory/hosts/credential-schemas';
import type { HostRow, UpdateHostInput } from '@/lib/inventory/hosts/schemas';
import { CredentialField, useCredential } from './credential-field';
import { RouteFields } from './route-fields';

interface Props {
  host: HostRow;
  credentials: CredentialChoice[];
  /** Possible jump hosts for this host. Absent for users who may not choose one. */
  jumps?: { id: string; name: string }[] | undefined;
  update: Action<UpdateHostInput, void>;
  createCredential: Action<CredentialInput, string>;
}

const whatFor = {
  en: 'Set this only if the DolphinDB nodes must use a different address from the host’s SSH address. Deck writes this address to the cluster’s configuration.',
  zh: '仅当 DolphinDB 节点需要使用与主机 SSH 地址不同的地址时填写。该地址会写入集群配置。',
};
const inUse = {
  en: 'You cannot change this address while a cluster’s configuration uses it.',
  zh: '主机已属于某个集群，该地址已写入集群配置，无法修改。',
};

/** Edits a host's name, credential, route or node address. */
export function EditHost({ host, credentials, jumps, update, createCredential }: Props) {
  const t = useT();
  const router = useRouter();
  const [open, setOpen] = useState(false);
  const [name, setName] = useState(host.name);
  const [nodeAddress, setNodeAddress] = useState(host.nodeAddress ?? '');
  const [way, setWay] = useState({ viaId: host.viaId, nodePorts: host.nodePorts });
  const credential = useCredential(credentials, createCredential, host.credentialId);
  const { run, busy, error } = useAction(credential.using(update), {
    success: { en: 'Host saved.', zh: '主机已保存。' },
    done: () => {
      setOpen(false);
      router.refresh();
    },
  });
  return (
    <>
      <Button onClick={() => setOpen(true)}>
        <Pencil aria-hidden className="size-4" />
        {t({ en: 'Edit', zh: '编辑' })}
      </Button>
      <Dialog open={open} onClose={() => setOpen(false)} title={t({ en: 'Edit host', zh: '编辑主机' })}>
        <Form onSubmit={() => run({ id: host.id, name, nodeAddress, way })}>
          <TextField
            label={t({ en: 'Name', zh: '名称' })}
            required
            maxLength={60}
            value={name}
            onChange={(e) => setName(e.target.value)}
          />
          <TextField
            label={t({ en: 'Address for nodes', zh: '节点地址' })}
            help={t(host.clusters.length > 0 ? inUse : whatFor)}
            mono
            maxLength={253}
            disabled={host.clusters.length > 0}
            placeholder={host.address}
            list={`${host.id}-addresses`}
            value={nodeAddress}
            onChange={(e) => setNodeAddress(e.target.value)}
          />
          <datalist id={`${host.id}-addresses`}>
            {host.facts?.addresses.map((address) => (
              <option key={address} value={address} />
            ))}
          </datalist>
          <CredentialField credential={credential} addresses={host.address} port={host.port} />
          {jumps ? <RouteFields way={way} onChange={setWay} hosts={jumps} /> : null}
          <ErrorNotice error={error} />
          <Button type="submit" kind="primary" busy={busy}>
            {t({ en: 'Save', zh: '保存' })}
          </Button>
        </Form>
      </Dialog>
    </>
  );
}
