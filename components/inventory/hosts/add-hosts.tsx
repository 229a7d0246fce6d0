'use client';

import { ActionForm } from '@/components/form/action-form';
import { NumberField } from '@/components/form/number-field';
import { useRequestForm } from '@/components/form/use-request-form';
import { TextAreaField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import type { CredentialChoice } from '@/lib/inventory/hosts/credential-schemas';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import { CredentialField, firstLogin, useNewCredential } from './credential-field';
import { previewHosts } from './preview-hosts';
import { directRoute, RouteFields } from './route-fields';

interface Props {
  credentials: CredentialChoice[];
  /** The hosts that Deck already has. */
  known: HostRow[];
  /** Whether the user may choose a jump host. */
  mayRoute: boolean;
  done: (ids: string[]) => void;
}

/** Form for host addresses and their login. */
export function AddHosts({ credentials, known, mayRoute, done }: Props) {
  const t = useT();
  const form = useNewCredential(
    useRequestForm('addHosts', {
      values: { addresses: '', port: 22, ...directRoute, login: firstLogin(credentials) },
      input: ({ login, ...rest }) => ({ ...rest, credentialId: login.id }),
      // A new credential is stored first, and must not outlast a rejected address.
      check: ({ addresses, port }) => ({ addresses: previewHosts(addresses, port, known).problem }),
      done: ({ ids }) => done(ids),
      success: { en: 'Hosts added.', zh: '已添加主机。' },
    }),
  );
  const { addresses, port } = form.values;
  const { hosts } = previewHosts(addresses, port);
  const shown = (hosts.length > 6 ? [...hosts.slice(0, 4), '…', hosts.at(-1)] : hosts).join(', ');
  const hint = t(
    mayRoute
      ? { en: `SSH port ${port}, jump host…`, zh: `SSH 端口 ${port}、跳板机等` }
      : { en: `SSH port ${port}`, zh: `SSH 端口 ${port}` },
  );
  const fields = (
    <div className="grid grid-cols-[5rem_minmax(0,1fr)] items-start gap-3">
      <NumberField {...form.field('port')} label={{ en: 'SSH port', zh: 'SSH 端口' }} required />
      {mayRoute ? <RouteFields way={form.values} onChange={form.set} hosts={known} /> : null}
    </div>
  );
  return (
    <ActionForm
      form={form}
      verb={{ en: 'Add and fetch host keys', zh: '添加并获取主机密钥' }}
      buttonClass="self-end"
    >
      <TextAreaField
        {...form.field('addresses')}
        label={{ en: 'Addresses', zh: '地址' }}
        required
        rows={2}
        autoFocus
        mono
        placeholder="10.0.0.[80-82]"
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
        form={form}
        offered={credentials}
        addresses={addresses}
        port={port}
        more={{ hint, fields }}
      />
    </ActionForm>
  );
}
