'use client';

import { Badge, type Tone } from '@/components/ui/badge';
import { CodeLink } from '@/components/ui/code-link';
import { HostName } from '@/components/ui/host-names';
import { Td } from '@/components/ui/table';
import type { ServiceState } from '@/lib/cluster/installations/process/systemd-host';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { ServicesHost } from '@/lib/operations/services/view';

function stateOf({ file, active }: ServiceState): { tone: Tone; text: Text } {
  if (file === 'not-installed') return { tone: 'plain', text: { en: 'not installed', zh: '未安装' } };
  if (active === 'failed') return { tone: 'failed', text: { en: 'failed', zh: '失败' } };
  if (active === 'active') return { tone: 'running', text: { en: 'active', zh: '运行中' } };
  if (active === 'activating') return { tone: 'starting', text: { en: 'starting', zh: '启动中' } };
  if (file === 'enabled')
    return { tone: 'stopped', text: { en: 'enabled, not active', zh: '已启用，未运行' } };
  return { tone: 'stopped', text: { en: 'not active', zh: '未运行' } };
}

const enabled: Text = { en: 'starts at boot', zh: '开机启动' };
const disabled: Text = { en: 'does not start at boot', zh: '开机不启动' };

const shutdownNotes: Record<NonNullable<ServiceState['shutdown']>, Text> = {
  outdated: {
    en: 'outdated: the service that stops the nodes in order at a reboot is missing or has changed',
    zh: '已过时：用于在主机重启时按顺序停止节点的服务缺失或已变更',
  },
  idle: {
    en: 'the service that stops the nodes in order at a reboot does not cover the running nodes',
    zh: '用于在主机重启时按顺序停止节点的服务未对运行中的节点生效',
  },
};

function notesOf({ file, active, differs, shutdown, process, other }: ServiceState): Text[] {
  const installed = file !== 'not-installed';
  return [
    ...(installed ? [file === 'enabled' ? enabled : disabled] : []),
    ...(shutdown ? [shutdownNotes[shutdown]] : []),
    ...(differs && shutdown !== 'outdated'
      ? [
          {
            en: 'the systemd unit file differs from the one Deck generates',
            zh: 'systemd 服务文件与 Deck 生成的不一致',
          },
        ]
      : []),
    ...(installed && process?.outside
      ? [
          {
            en: `process ${process.pid} was started outside systemd, so systemd will not manage it until the process restarts`,
            zh: `进程 ${process.pid} 并非由 systemd 启动，该进程重启后才会由 systemd 接管`,
          },
        ]
      : []),
    ...(other && installed ? [{ en: `also run by ${other}`, zh: `同时由 ${other} 运行` }] : []),
    ...(other && !installed ? [{ en: `already managed by ${other}`, zh: `已由 ${other} 管理` }] : []),
    ...(!process && active !== 'active' ? [{ en: 'no process', zh: '没有进程' }] : []),
  ];
}

/** The rows of one host. */
export function ServiceRows({ host }: { host: ServicesHost }) {
  const t = useT();
  if (host.error || !host.systemd) {
    return (
      <tr>
        <Td className="font-mono">
          <HostName address={host.address} />
        </Td>
        <Td colSpan={4}>
          {host.error ? (
            <span className="text-failed">
              {t(host.error.text)}{' '}
              <span className="font-mono text-xs">
                <CodeLink code={host.error.code} />
              </span>
            </span>
          ) : (
            t({ en: 'This host does not run systemd.', zh: '该主机未使用 systemd。' })
          )}
        </Td>
      </tr>
    );
  }
  return host.services.map((service) => {
    const { tone, text } = stateOf(service);
    return (
      <tr key={service.alias}>
        <Td className="font-mono">
          <HostName address={host.address} />
        </Td>
        <Td>{service.alias}</Td>
        <Td className="font-mono text-sm">{service.unit}</Td>
        <Td>
          <Badge tone={tone}>{t(text)}</Badge>
        </Td>
        <Td className="text-sm text-muted">
          {notesOf(service)
            .map(t)
            .join(t({ en: '; ', zh: '；' }))}
        </Td>
      </tr>
    );
  });
}
