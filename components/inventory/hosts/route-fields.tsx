'use client';

import { CheckboxField, NamedOptions, SelectField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import type { HostRoute } from '@/lib/inventory/hosts/schemas';

/** The route to a host that Deck reaches directly. */
export const directRoute: HostRoute = { viaId: null, nodePorts: 'direct' };

interface Props {
  /** A host that is being added has no `allowPlain`, and is not offered it. */
  way: HostRoute;
  onChange: (change: Partial<HostRoute>) => void;
  /** Possible jump hosts. */
  hosts: { id: string; name: string }[];
}

/**
 * How Deck connects to a host and its nodes. Node ports behind a jump host are rarely open to Deck, so choosing a
 * jump host also selects SSH for them.
 */
export function RouteFields({ way, onChange, hosts }: Props) {
  const t = useT();
  return (
    <div className="grid grid-cols-2 items-start gap-3">
      <SelectField
        label={{ en: 'Connect through', zh: '跳板机' }}
        help={{
          en: 'Choose a jump host if Deck cannot connect directly over SSH.',
          zh: 'Deck 无法直接通过 SSH 连接时使用。',
        }}
        value={way.viaId ?? ''}
        onChange={({ target: { value } }) =>
          onChange({ viaId: value || null, nodePorts: value ? 'ssh' : 'direct' })
        }
      >
        <option value="">{t({ en: 'no jump host', zh: '不使用' })}</option>
        <NamedOptions of={hosts} />
      </SelectField>
      <SelectField
        label={{ en: 'Node ports', zh: '节点端口' }}
        help={{
          en: 'Choose how Deck connects to the nodes on this host. If Deck cannot resolve the host name that the nodes use, select “at the SSH address”. If a firewall blocks the nodes’ ports, select “through SSH”.',
          zh: '选择 Deck 连接该主机上节点的方式。若 Deck 无法解析节点的主机名，请选择“连接 SSH 地址”；若防火墙拦截了节点端口，请选择“经 SSH 转发”。',
        }}
        value={way.nodePorts}
        onChange={(e) => onChange({ nodePorts: e.target.value as HostRoute['nodePorts'] })}
      >
        <option value="direct">{t({ en: 'direct', zh: '直接连接' })}</option>
        <option value="ssh-address">{t({ en: 'at the SSH address', zh: '连接 SSH 地址' })}</option>
        <option value="ssh">{t({ en: 'through SSH', zh: '经 SSH 转发' })}</option>
      </SelectField>
      {way.allowPlain === undefined ? null : (
        <div className="col-span-2">
          <CheckboxField checked={way.allowPlain} onChange={(allowPlain) => onChange({ allowPlain })}>
            {t({
              en: 'Allow unencrypted secrets if no safe way works',
              zh: '允许明文传输机密信息（仅在无法加密时）',
            })}
          </CheckboxField>
        </div>
      )}
    </div>
  );
}
