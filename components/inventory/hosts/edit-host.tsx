'use client';

import { Pencil } from 'lucide-react';
import { useRouter } from 'next/navigation';
import { type ReactNode, useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { useSave } from '@/components/form/use-save';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { TextField } from '@/components/ui/field';
import { Form } from '@/components/ui/form';
import { useT } from '@/lib/core/i18n/client';
import type { CredentialChoice } from '@/lib/inventory/hosts/credential-schemas';
import { savedHost } from '@/lib/inventory/hosts/saved';
import type { HostRoute, HostRow } from '@/lib/inventory/hosts/schemas';
import { CredentialField, useCredential } from './credential-field';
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

const routeOf = ({ viaId, nodePorts, allowPlain }: HostRow): HostRoute => ({ viaId, nodePorts, allowPlain });

function HostForm({ host, credentials, jumps, onSaved }: Props & { onSaved: () => void }): ReactNode {
  const t = useT();
  const [name, setName] = useState(host.name);
  const [nodeAddress, setNodeAddress] = useState(host.nodeAddress ?? '');
  const [address, setAddress] = useState(host.address);
  const [port, setPort] = useState(String(host.port));
  const [verifiedKey, setVerifiedKey] = useState('');
  const isUsed = host.clusters.length > 0;
  const [way, setWay] = useState(routeOf(host));
  const credential = useCredential(credentials, host.credentialId);
  const ssh = jumps && { address, port: Number(port), ...(verifiedKey && { verifiedKey }) };
  const change = { hostId: host.id, name, ...way, ...ssh, ...(!isUsed && { nodeAddress }) };
  const save = useSave('updateHost', savedHost(host));
  const { run, busy, error } = useAction(
    (input: typeof change) => credential.using((credentialId) => save({ ...input, credentialId })),
    { success: { en: 'Host saved.', zh: '主机已保存。' }, done: onSaved },
  );
  return (
    <Form onSubmit={() => run(change)}>
      <TextField
        label={t({ en: 'Name', zh: '名称' })}
        required
        maxLength={60}
        field="name"
        value={name}
        onChange={(e) => setName(e.target.value)}
      />
      <div className="grid grid-cols-[1fr_7rem] items-start gap-3">
        <TextField
          label={t({ en: 'SSH address', zh: 'SSH 地址' })}
          help={t(jumps ? proved : forAdministrators)}
          mono
          required
          maxLength={253}
          disabled={!jumps}
          field="address"
          value={address}
          onChange={(e) => setAddress(e.target.value)}
        />
        <TextField
          label={t({ en: 'SSH port', zh: 'SSH 端口' })}
          type="number"
          min={1}
          max={65_535}
          mono
          required
          disabled={!jumps}
          field="port"
          value={port}
          onChange={(e) => setPort(e.target.value)}
        />
      </div>
      <TextField
        label={t({ en: 'Address for nodes', zh: '节点地址' })}
        help={t(isUsed ? inUse : whatFor)}
        mono
        maxLength={253}
        disabled={isUsed}
        placeholder={isUsed ? host.address : address}
        list={`${host.id}-addresses`}
        field="nodeAddress"
        value={nodeAddress}
        onChange={(e) => setNodeAddress(e.target.value)}
      />
      <datalist id={`${host.id}-addresses`}>
        {host.facts?.addresses.map((address) => (
          <option key={address} value={address} />
        ))}
      </datalist>
      <CredentialField credential={credential} addresses={address} port={Number(port)} />
      {jumps ? <RouteFields way={way} onChange={setWay} hosts={jumps} /> : null}
      <ErrorNotice error={error} />
      {error?.code === 'HOST-NOT-SAME' || verifiedKey ? (
        <TextField
          label={t({ en: 'Verified fingerprint', zh: '已核实的指纹' })}
          mono
          maxLength={100}
          placeholder="SHA256:…"
          field="verifiedKey"
          value={verifiedKey}
          onChange={(e) => setVerifiedKey(e.target.value)}
        />
      ) : null}
      <Button type="submit" kind="primary" busy={busy}>
        {t({ en: 'Save', zh: '保存' })}
      </Button>
    </Form>
  );
}

/** Edits a host's name, credential, route or addresses. */
export function EditHost(props: Props): ReactNode {
  const t = useT();
  const router = useRouter();
  const [open, setOpen] = useState(false);
  const saved = (): void => {
    setOpen(false);
    router.refresh();
  };
  return (
    <>
      <Button onClick={() => setOpen(true)}>
        <Pencil aria-hidden className="size-4" />
        {t({ en: 'Edit', zh: '编辑' })}
      </Button>
      <Dialog open={open} onClose={() => setOpen(false)} title={t({ en: 'Edit host', zh: '编辑主机' })}>
        <HostForm {...props} onSaved={saved} />
      </Dialog>
    </>
  );
}
