'use client';

import { ChevronRight, KeyRound } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button } from '@/components/ui/button';
import { Link } from '@/components/ui/link';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { formatBytes } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import type { HostRow } from '@/lib/inventory/hosts/schemas';
import { needsAttention } from '@/lib/inventory/hosts/summary';
import { HostState } from './host-state';

const SHOWN = 15;

interface HostsTableProps {
  hosts: HostRow[];
  mayOperate: boolean;
  /** The ids of the hosts that are being checked. */
  checking: string[];
  onKey: (host: HostRow) => void;
  onCheck: (host: HostRow) => void;
  /** Absent for users who may not see credentials. */
  onLogin: ((host: HostRow) => void) | undefined;
  /** Edit and Remove, for a host that no cluster uses. */
  buttons: (host: HostRow) => ReactNode;
}

export function HostsTable({
  hosts,
  mayOperate,
  checking,
  onKey,
  onCheck,
  onLogin,
  buttons,
}: HostsTableProps) {
  const t = useT();
  // A shortened list must not hide the hosts that need attention.
  const ordered =
    hosts.length > SHOWN
      ? [...hosts.filter(needsAttention), ...hosts.filter((host) => !needsAttention(host))]
      : hosts;
  const { shown, search, footer } = useShortList(ordered, {
    size: SHOWN,
    search: {
      label: t({ en: 'Search by name, address or cluster', zh: '按名称、地址或集群搜索' }),
      textOf: ({ name, address, nodeAddress, clusters }) =>
        [name, address, nodeAddress, ...clusters.map((cluster) => cluster.name)].join(' '),
    },
  });
  const heads = [
    { en: 'Host', zh: '主机' },
    { en: 'State', zh: '状态' },
    { en: 'Login', zh: '登录' },
    { en: 'System', zh: '系统' },
    { en: 'Cores', zh: '核数' },
    { en: 'Memory', zh: '内存' },
    { en: 'Clusters', zh: '集群' },
    ...(mayOperate ? [{ en: 'Actions', zh: '操作' }] : []),
  ];
  return (
    <>
      {search ? <div className="border-line border-b px-3 py-2">{search}</div> : null}
      <Table label={t({ en: 'Hosts', zh: '主机' })} heads={heads.map(t)} stack>
        {shown.map((host) => (
          <tr key={host.id} className="*:align-middle">
            <Td>
              <Link href={`/hosts/${host.id}`} className="font-mono text-sm text-accent hover:underline">
                {host.name}
              </Link>
              {host.name === host.address ? null : (
                <span className="ml-2 inline-block font-mono text-xs text-muted">{host.address}</span>
              )}
              {host.via ? (
                <span className="ml-2 inline-block text-xs text-muted">
                  {t({ en: 'through', zh: '经跳板机' })} <span className="font-mono">{host.via}</span>
                </span>
              ) : null}
              {host.nodeAddress ? (
                <span className="ml-2 inline-block text-xs text-muted">
                  {t({ en: 'Nodes:', zh: '节点：' })} <span className="font-mono">{host.nodeAddress}</span>
                </span>
              ) : null}
            </Td>
            <Td>
              <Link href={`/hosts/${host.id}`} className="inline-flex min-h-6 items-center">
                <HostState host={host} />
                <ChevronRight aria-hidden className="size-4 shrink-0 text-muted" />
              </Link>
            </Td>
            <Td>
              {onLogin ? (
                <Button
                  small
                  kind="quiet"
                  aria-haspopup="dialog"
                  title={t({ en: 'Show the login', zh: '查看登录信息' })}
                  onClick={() => onLogin(host)}
                >
                  <KeyRound aria-hidden className="size-3.5 shrink-0" />
                  {host.username}
                </Button>
              ) : (
                host.username
              )}
            </Td>
            <Td phone="hidden">{host.facts ? `${host.facts.os.name} · ${host.facts.arch}` : '–'}</Td>
            <Td label={t({ en: 'Cores', zh: '核数' })}>{host.facts?.cores ?? '–'}</Td>
            <Td className="whitespace-nowrap">
              {host.facts ? formatBytes(host.facts.memory.totalBytes) : '–'}
            </Td>
            <Td>
              {host.clusters.length === 0
                ? '–'
                : host.clusters.map((cluster) => (
                    <Link
                      key={cluster.id}
                      href={`/clusters/${cluster.id}`}
                      className="mr-2 text-accent hover:underline"
                    >
                      {cluster.name}
                    </Link>
                  ))}
            </Td>
            {mayOperate ? (
              <Td>
                <div className="flex gap-2">
                  {host.hostKey && host.lastError?.code !== 'SSH-HOST-KEY-CHANGED' ? (
                    <Button small busy={checking.includes(host.id)} onClick={() => onCheck(host)}>
                      {t({ en: 'Check', zh: '检查' })}
                    </Button>
                  ) : (
                    <Button small onClick={() => onKey(host)}>
                      {t(
                        !host.hostKey && host.lastError
                          ? { en: 'Try again', zh: '重试' }
                          : { en: 'Compare key', zh: '核对密钥' },
                      )}
                    </Button>
                  )}
                  {buttons(host)}
                </div>
              </Td>
            ) : null}
          </tr>
        ))}
      </Table>
      {footer}
    </>
  );
}
