'use client';

import { useState } from 'react';
import { ActionForm } from '@/components/form/action-form';
import { send } from '@/components/form/use-action';
import { TextAreaField, TextField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import type { CredentialChoice } from '@/lib/inventory/hosts/credential-schemas';
import { CredentialField, useCredential } from './credential-field';
import { listError, previewHosts } from './preview-hosts';
import { directRoute, RouteFields } from './route-fields';

interface Props {
  credentials: CredentialChoice[];
  /** Possible jump hosts for the new hosts. Absent for users who may not choose one. */
  jumps?: { id: string; name: string }[] | undefined;
  done: (ids: string[]) => void;
}

/** Form for host addresses and their login. */
export function AddHosts({ credentials, jumps, done }: Props) {
  const t = useT();
  const credential = useCredential(credentials);
  const [input, setInput] = useState({ addresses: '', port: '22' });
  const [way, setWay] = useState(directRoute);
  const port = Number(input.port);
  const hosts = previewHosts(input.addresses, port);
  const shown = (hosts.length > 6 ? [...hosts.slice(0, 4), '…', hosts.at(-1)] : hosts).join(', ');
  const hint = t(
    jumps
      ? { en: `SSH port ${input.port}, jump host…`, zh: `SSH 端口 ${input.port}、跳板机等` }
      : { en: `SSH port ${input.port}`, zh: `SSH 端口 ${input.port}` },
  );
  const fields = (
    <div className="grid grid-cols-[5rem_minmax(0,1fr)] items-start gap-3">
      <TextField
        label={t({ en: 'SSH port', zh: 'SSH 端口' })}
        field="port"
        type="number"
        min={1}
        max={65535}
        required
        value={input.port}
        onChange={(e) => setInput({ ...input, port: e.target.value })}
      />
      {jumps ? <RouteFields way={way} onChange={setWay} hosts={jumps} /> : null}
    </div>
  );
  return (
    <ActionForm
      send={async () => {
        // A new credential is stored first, and must not outlast a rejected address.
        const error = credential.draft && listError(input.addresses, port);
        return error
          ? { ok: false, error }
          : credential.using((credentialId) =>
              send('addHosts', { addresses: input.addresses, port, credentialId, ...way }),
            );
      }}
      done={({ ids }) => done(ids)}
      success={{ en: 'Hosts added.', zh: '已添加主机。' }}
      verb={{ en: 'Add and fetch host keys', zh: '添加并获取主机密钥' }}
      buttonClass="self-end"
    >
      <TextAreaField
        label={t({ en: 'Addresses', zh: '地址' })}
        required
        field="addresses"
        rows={2}
        autoFocus
        mono
        placeholder="10.0.0.[80-82]"
        value={input.addresses}
        onChange={(e) => setInput({ ...input, addresses: e.target.value })}
        help={t(
          hosts.length > 1
            ? { en: `${hosts.length} hosts: ${shown}`, zh: `共 ${hosts.length} 台主机：${shown}` }
            : {
                en: 'Enter host names, IP addresses, ranges (10.0.0.80-82) or host:port. You can also paste columns from a spreadsheet.',
                zh: '主机名或 IP 地址、范围（10.0.0.80-82）、主机:端口，或从表格粘贴的列。',
              },
        )}
      />
      <CredentialField
        credential={credential}
        addresses={input.addresses}
        port={port}
        more={{ hint, fields }}
      />
    </ActionForm>
  );
}
