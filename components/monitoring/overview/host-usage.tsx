'use client';

import type { ReactNode } from 'react';
import { useHealthQuery } from '@/components/monitoring/status/use-health-query';
import { useT } from '@/lib/core/i18n/client';
import { diskUsage, memoryUsage } from '@/lib/monitoring/overview/usage';
import type { NodeStatus } from '@/lib/monitoring/status/types';
import { UsageBar } from './usage-bar';

interface Props {
  clusterId: string;
  hostId: string | undefined;
  nodes: NodeStatus[];
}

function Memory({ clusterId, hostId = '' }: Omit<Props, 'nodes'>): ReactNode {
  const t = useT();
  // The top of Overview makes the requests.
  const { data: health } = useHealthQuery(clusterId, { enabled: false });
  const memory = health?.memory[hostId];
  const label = t({ en: 'Memory', zh: '内存' });
  if (memory) return <UsageBar label={label} usage={memoryUsage(memory)} />;
  return (
    <span className="text-muted max-md:hidden">
      {label} {health ? t({ en: 'not measured', zh: '未测量' }) : '—'}
    </span>
  );
}

/** The host's own memory, and the fullest disk of its nodes. */
export default function HostUsage({ nodes, ...host }: Props): ReactNode {
  const t = useT();
  const disk = diskUsage(nodes);
  return (
    <div className="ml-auto flex items-center gap-x-3 text-xs md:gap-x-6">
      <Memory {...host} />
      {disk ? <UsageBar label={t({ en: 'Disk', zh: '磁盘' })} usage={disk} /> : null}
    </div>
  );
}
