'use client';

import { Badge, type Tone } from '@/components/ui/badge';
import { useHostLabel } from '@/components/ui/host-names';
import { Table, Td } from '@/components/ui/table';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { EndHost } from '@/lib/operations/upgrade/view';

const checks: Record<EndHost['programs'], { tone: Tone; text: Text }> = {
  old: { tone: 'stopped', text: { en: 'old version', zh: '旧版本' } },
  mixed: { tone: 'attention', text: { en: 'partly replaced or restored', zh: '部分已替换或恢复' } },
  new: { tone: 'running', text: { en: 'new version', zh: '新版本' } },
  unknown: { tone: 'failed', text: { en: 'unknown', zh: '未知' } },
};

/** The current state of each installation, as found on the hosts. */
export function EndHosts({ hosts }: { hosts: EndHost[] }) {
  const t = useT();
  const labelOf = useHostLabel();
  const several = new Set(hosts.map(({ host }) => host)).size < hosts.length;
  const heads = [
    t({ en: 'Host', zh: '主机' }),
    t({ en: 'Recorded', zh: '登记版本' }),
    t({ en: 'Binaries', zh: '程序' }),
  ];
  return (
    <Table label={t({ en: 'Current state of each host', zh: '各主机现状' })} heads={heads}>
      {hosts.map(({ host, dir, version, programs, error }) => (
        <tr key={`${host}:${dir}`}>
          <Td className="font-mono text-sm">{several ? `${labelOf(host)}:${dir}` : labelOf(host)}</Td>
          <Td className="font-mono text-sm">{version ?? '—'}</Td>
          <Td>
            <Badge tone={checks[programs].tone}>{t(checks[programs].text)}</Badge>
            {error ? <span className="ml-2">{t(error)}</span> : null}
          </Td>
        </tr>
      ))}
    </Table>
  );
}
