'use client';

import { Pencil } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { NumberField } from '@/components/form/number-field';
import { useRequestForm } from '@/components/form/use-request-form';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { Options, TextField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import type { CredentialChoice } from '@/lib/inventory/hosts/credential-schemas';
import { savedHost } from '@/lib/inventory/hosts/saved';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import { CredentialField, firstLogin, useNewCredential } from './credential-field';
import { RouteFields } from './route-fields';

interface Props {
  host: HostRow;
  credentials: CredentialChoice[];
  /** Possible jump hosts for this host. Absent for users who may not choose one. */
  jumps?: { id: string; name: string }[] | undefined;
}

const whatFor = {
  en: 'Set this only if the DolphinDB nodes must use a different address from the host’s SSH address. Deck writes this address to the cluster’s configuration.',
  zh: '仅当 DolphinDB 节点需要使用与主机 SSH 地址不同的地址时填写。该地址会写入集群配置。',
};
const proved = {
  en: 'Deck checks the host key before it signs in at a new address.',
  zh: '在新地址登录之前，Deck 会先核对主机密钥。',
};
const forAdministrators = { en: 'Only administrators can change this.', zh: '仅管理员可修改。' };
const inUse = {
  en: 'A cluster uses this address. To change it, choose “Change ports or addresses…” on the cluster’s Maintenance → Scaling page. An SSH address that is the same changes with it.',
  zh: '集群正在使用该地址。如需修改，请在集群的“运维 → 扩缩容”页选择“修改端口或地址…”，相同的 SSH 地址会一并修改。',
};

function HostForm({ host, credentials, jumps, onSaved }: Props & { onSaved: () => void }): ReactNode {
  const { id: hostId, name, address, port, nodeAddress = '', viaId, nodePorts, allowPlain } = host;
  const isUsed = host.clusters.length > 0;
  const login = firstLogin(credentials, host.credentialId);
  const form = useNewCredential(
    useRequestForm('updateHost', {
      values: { name, address, port, nodeAddress, viaId, nodePorts, allowPlain, verifiedKey: '', login },
      input: ({ address, port, nodeAddress, verifiedKey, login, ...rest }) => ({
        ...rest,
        hostId,
        credentialId: login.id,
        ...(jumps && { address, port, verifiedKey: verifiedKey || undefined }),
        ...(!isUsed && { nodeAddress }),
      }),
      read: savedHost(host),
      done: onSaved,
      success: { en: 'Host saved.', zh: '主机已保存。' },
    }),
  );
  const { values } = form;
  return (
    <ActionForm form={form}>
      <TextField label={{ en: 'Name', zh: '名称' }} required {...form.field('name')} />
      <div className="grid grid-cols-[1fr_7rem] items-start gap-3">
        <TextField
          label={{ en: 'SSH address', zh: 'SSH 地址' }}
          help={jumps ? proved : forAdministrators}
          mono
          required
          disabled={!jumps}
          {...form.field('address')}
        />
        <NumberField
          label={{ en: 'SSH port', zh: 'SSH 端口' }}
          required
          disabled={!jumps}
          {...form.field('port')}
        />
      </div>
      <TextField
        label={{ en: 'Address for nodes', zh: '节点地址' }}
        help={isUsed ? inUse : whatFor}
        mono
        disabled={isUsed}
        placeholder={isUsed ? address : values.address}
        list={`${host.id}-addresses`}
        {...form.field('nodeAddress')}
      />
      <datalist id={`${host.id}-addresses`}>
        <Options of={host.facts?.addresses ?? []} />
      </datalist>
      <CredentialField form={form} offered={credentials} addresses={values.address} port={values.port} />
      {jumps ? <RouteFields way={values} onChange={form.set} hosts={jumps} /> : null}
      {form.error?.code === 'HOST-NOT-SAME' || values.verifiedKey ? (
        <TextField
          label={{ en: 'Verified fingerprint', zh: '已核实的指纹' }}
          mono
          placeholder="SHA256:…"
          {...form.field('verifiedKey')}
        />
      ) : null}
    </ActionForm>
  );
}

/** Edits a host's name, credential, route or addresses. */
export function EditHost(props: Props): ReactNode {
  const t = useT();
  const [open, setOpen] = useState(false);
  return (
    <>
      <Button onClick={() => setOpen(true)}>
        <Pencil aria-hidden className="size-4" />
        {t({ en: 'Edit', zh: '编辑' })}
      </Button>
      <Dialog open={open} onClose={() => setOpen(false)} title={t({ en: 'Edit host', zh: '编辑主机' })}>
        <HostForm {...props} onSaved={() => setOpen(false)} />
      </Dialog>
    </>
  );
}
