import type { ReactNode } from 'react';
import { Fold } from '@/components/ui/fold';
import { Panel } from '@/components/ui/panel';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { formatBytes } from '@/lib/core/format/units';
import { getT } from '@/lib/core/i18n/locale';
import type { HostFacts } from '@/lib/inventory/hosts/probe/facts-schema';

function Fact({ name, children }: { name: string; children: ReactNode }) {
  return (
    <div className="min-w-0">
      <dt className="text-sm text-muted">{name}</dt>
      <dd className="break-words">{children}</dd>
    </div>
  );
}

interface Props {
  facts: HostFacts;
  at: string | undefined;
  hostKey: string | undefined;
}

export async function FactsPanel({ facts, at, hostKey }: Props) {
  const t = await getT();
  const none = t({ en: 'none', zh: '无' });
  return (
    <Panel
      title={t({ en: 'Host details', zh: '主机信息' })}
      actions={
        at && (
          <span className="text-sm text-muted">
            {t({ en: 'Collected', zh: '采集于' })} <Time at={at} />
          </span>
        )
      }
    >
      <dl className="grid grid-cols-2 gap-4 p-4 lg:grid-cols-4">
        <Fact name={t({ en: 'System', zh: '系统' })}>{`${facts.os.name}`}</Fact>
        <Fact name={t({ en: 'Kernel', zh: '内核' })}>{`${facts.kernel} ${facts.arch}`}</Fact>
        <Fact name={t({ en: 'Cores', zh: '核数' })}>{facts.cores}</Fact>
        <Fact
          name={t({ en: 'Memory (available)', zh: '内存（可用）' })}
        >{`${formatBytes(facts.memory.totalBytes)} (${formatBytes(facts.memory.availableBytes)})`}</Fact>
        <Fact name={t({ en: 'Swap', zh: '交换分区' })}>{formatBytes(facts.memory.swapBytes)}</Fact>
        <Fact
          name={t({ en: 'Open files (soft / hard)', zh: '文件句柄（软/硬）' })}
        >{`${facts.openFiles.soft ?? '∞'} / ${facts.openFiles.hard ?? '∞'}`}</Fact>
        <Fact
          name={t({ en: 'Clock offset', zh: '时钟偏差' })}
        >{`${facts.clock.offsetMs} ms ± ${facts.clock.uncertaintyMs} ms (${facts.clock.timezone})`}</Fact>
        <Fact name={t({ en: 'Firewall', zh: '防火墙' })}>{facts.firewalls.join(', ') || none}</Fact>
        <Fact name={t({ en: 'Login', zh: '登录用户' })}>{`${facts.user.name} (${facts.user.home})`}</Fact>
        <Fact name={t({ en: 'Host key', zh: '主机密钥' })}>
          <span className="break-all font-mono text-xs">{hostKey}</span>
        </Fact>
        <Fact name={t({ en: 'Tools', zh: '工具' })}>{facts.tools.join(', ')}</Fact>
        <Fact name="SELinux">{facts.selinux ?? none}</Fact>
      </dl>
      <div className="flex flex-col gap-1 border-line border-t px-4 py-2">
        {facts.dolphindb.length > 0 ? (
          <Fold
            title={t({ en: 'DolphinDB processes', zh: 'DolphinDB 进程' })}
            hint={String(facts.dolphindb.length)}
          >
            <p className="whitespace-pre-line break-words font-mono text-sm">
              {facts.dolphindb
                .map((p) => `${p.mode ?? ''} ${p.localSite ?? ''} ${p.installDir ?? p.cwd}`.trim())
                .join('\n')}
            </p>
          </Fold>
        ) : null}
        <Fold title={t({ en: 'Disks and mounts', zh: '磁盘与挂载' })} hint={String(facts.mounts.length)}>
          <Table
            label={t({ en: 'Disks and mounts', zh: '磁盘与挂载' })}
            heads={[
              t({ en: 'Mount', zh: '挂载点' }),
              t({ en: 'Device', zh: '设备' }),
              t({ en: 'File system', zh: '文件系统' }),
              t({ en: 'Free', zh: '可用' }),
              t({ en: 'Size', zh: '容量' }),
            ]}
          >
            {facts.mounts.map((mount) => (
              <tr key={mount.path}>
                <Td className="font-mono text-sm">{mount.path}</Td>
                <Td className="font-mono text-sm">{mount.device}</Td>
                <Td>{mount.fsType}</Td>
                <Td>{formatBytes(mount.freeBytes)}</Td>
                <Td>{formatBytes(mount.sizeBytes)}</Td>
              </tr>
            ))}
          </Table>
        </Fold>
        <Fold title={t({ en: 'Listening ports', zh: '监听端口' })} hint={String(facts.listening.length)}>
          <Table
            label={t({ en: 'Listening ports', zh: '监听端口' })}
            heads={[
              t({ en: 'Listening port', zh: '监听端口' }),
              t({ en: 'Address', zh: '地址' }),
              t({ en: 'Process', zh: '进程' }),
            ]}
          >
            {facts.listening.map((entry) => (
              <tr key={`${entry.address}:${entry.port}`}>
                <Td>{entry.port}</Td>
                <Td className="font-mono text-sm">{entry.address}</Td>
                <Td className="font-mono text-sm">
                  {entry.pid ? `${entry.process ?? ''} (${entry.pid})` : '–'}
                </Td>
              </tr>
            ))}
          </Table>
        </Fold>
      </div>
    </Panel>
  );
}
