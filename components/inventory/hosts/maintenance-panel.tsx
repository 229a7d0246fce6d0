'use client';

import { type ReactNode, useState } from 'react';
import { Badge, type Tone } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { lazily } from '@/components/ui/lazily';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { useWhen } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { ClusterOnHost, HostMaintenance } from '@/lib/operations/maintenance/host-state';
import type { Purpose } from './maintenance-dialog';

const MaintenanceDialog = lazily(() => import('./maintenance-dialog'));

function stateOf({ phase, underway, overdue }: ClusterOnHost): [Tone, Text] {
  if (underway?.requestId) return ['attention', { en: 'request waiting', zh: '申请等待中' }];
  if (underway?.direction === 'enter')
    return ['starting', { en: 'entering maintenance', zh: '正在进入维护' }];
  if (underway) return ['starting', { en: 'leaving maintenance', zh: '正在退出维护' }];
  if (phase === 'in-service') return ['plain', { en: 'not in maintenance', zh: '未在维护' }];
  if (phase === 'entering') return ['attention', { en: 'entering did not finish', zh: '进入维护未完成' }];
  if (phase === 'leaving') return ['attention', { en: 'leaving did not finish', zh: '退出维护未完成' }];
  return overdue
    ? ['attention', { en: 'maintenance overdue', zh: '维护已超时' }]
    : ['stopped', { en: 'in maintenance', zh: '维护中' }];
}

/** `rebuilds` is the host's address, if the user may rebuild it. Health does not probe a host in maintenance. */
function Row({ cluster, rebuilds }: { cluster: ClusterOnHost; rebuilds: string | false }): ReactNode {
  const t = useT();
  const { time } = useWhen();
  const { clusterId, name, until, reason, underway } = cluster;
  const [tone, state] = stateOf(cluster);
  const end = until && time(new Date(until));
  return (
    <li className="flex flex-wrap items-center gap-x-3 gap-y-1 px-4 py-2">
      <Link className="font-semibold underline" href={`/clusters/${clusterId}`}>
        {name}
      </Link>
      <Badge tone={tone}>{t(state)}</Badge>
      {end ? (
        <span className="text-muted">{t({ en: `Planned until ${end}`, zh: `计划于 ${end} 结束` })}</span>
      ) : null}
      {reason ? <span className="min-w-0 break-words">{reason}</span> : null}
      {underway ? (
        <Link
          className="underline"
          href={underway.runId ? `/runs/${underway.runId}` : `/runs/requests/${underway.requestId}`}
        >
          {t(
            underway.runId
              ? { en: 'Open the run', zh: '查看任务' }
              : { en: 'Open the request', zh: '查看申请' },
          )}
        </Link>
      ) : null}
      {rebuilds && !underway && cluster.phase !== 'in-service' ? (
        <a className="ml-auto underline" href={`/clusters/${clusterId}/health#rebuild=${rebuilds}`}>
          {t({ en: 'Rebuild the host…', zh: '重建主机…' })}
        </a>
      ) : null}
    </li>
  );
}

interface Props {
  hostId: string;
  state: HostMaintenance;
}

/** The clusters on a host, with their maintenance. */
export function MaintenancePanel({
  state: { name, address, clusters, mayChange },
  hostId,
}: Props): ReactNode {
  const t = useT();
  const [purpose, setPurpose] = useState<Purpose>();
  const isUnderway = clusters.some(({ underway }) => underway);
  if (clusters.length === 0) return null;
  const isDown = clusters.every(({ phase }) => phase === 'down');
  const hasBegun = clusters.some(({ phase }) => phase !== 'in-service');
  const buttons = (
    <>
      <Button small onClick={() => setPurpose(isDown ? 'extend' : 'enter')}>
        {t(isDown ? { en: 'Extend…', zh: '延长…' } : { en: 'Enter maintenance…', zh: '进入维护…' })}
      </Button>
      {hasBegun ? (
        <Button small kind="primary" onClick={() => setPurpose('leave')}>
          {t({ en: 'Leave maintenance…', zh: '退出维护…' })}
        </Button>
      ) : null}
    </>
  );
  return (
    <Panel
      title={t({ en: 'Maintenance', zh: '维护' })}
      actions={mayChange && !clusters.some(({ underway }) => underway?.runId) ? buttons : undefined}
    >
      <ul className="divide-y divide-line">
        {clusters.map((cluster) => (
          <Row key={cluster.clusterId} cluster={cluster} rebuilds={mayChange && address} />
        ))}
      </ul>
      {hasBegun && mayChange && !isUnderway ? (
        <p className="border-line border-t px-4 py-2 text-muted">
          {t(
            isDown
              ? { en: 'You can now patch or reboot this host.', zh: '现在可以为该主机安装补丁或重启。' }
              : {
                  en: 'Nodes may still run here. Enter maintenance again before you work on this host.',
                  zh: '该主机上可能仍有节点在运行。操作主机前，请再次进入维护。',
                },
          )}
        </p>
      ) : null}
      {purpose ? (
        <MaintenanceDialog
          hostId={hostId}
          name={name}
          purpose={purpose}
          onClose={() => setPurpose(undefined)}
        />
      ) : null}
    </Panel>
  );
}
