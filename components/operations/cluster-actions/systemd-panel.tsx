'use client';

import { RefreshCw } from 'lucide-react';
import dynamic from 'next/dynamic';
import { type ComponentProps, useState } from 'react';
import { shownError, unanswered, useRequest } from '@/components/form/use-request';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Menu } from '@/components/ui/menu';
import { EmptyState, Panel } from '@/components/ui/panel';
import { Spinner } from '@/components/ui/spinner';
import { Table } from '@/components/ui/table';
import type { ServiceState } from '@/lib/cluster/installations/process/systemd-host';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { UnitOperation } from '@/lib/operations/services/operation';
import { ComeBack } from './auto-restart';
import { needsUpdate, OutdatedServices } from './outdated-services';
import { ServiceRows } from './service-rows';
import { type UnitChoice, unitWords } from './words';

const ServicesDialog = dynamic(() => import('./services-dialog').then((module) => module.ServicesDialog), {
  ssr: false,
});

const rarer: UnitOperation[] = ['enable', 'disable', 'remove'];

function verdictOf(services: ServiceState[]): Text {
  if (services.every(({ file }) => file === 'not-installed'))
    return {
      en: 'Deck has installed no services to start DolphinDB after a reboot or a crash.',
      zh: 'Deck 尚未安装用于在主机重启或进程退出后自动启动 DolphinDB 的系统服务。',
    };
  const enabled = services.filter(({ file }) => file === 'enabled').length;
  return {
    en: `Services that start after a reboot: ${enabled} of ${services.length}.`,
    zh: `${services.length} 个系统服务中，有 ${enabled} 个会在主机重启后自动启动。`,
  };
}

/** The systemd units of controllers and agents on each host, with their actions. */
export function SystemdPanel(props: Omit<ComponentProps<typeof ComeBack>, 'seconds'>) {
  const { clusterId, mayOperate } = props;
  const t = useT();
  const { controllers } = useCapabilities();
  const [chosen, setChosen] = useState<UnitChoice>();
  const { data, error, isFetching, refetch } = useRequest('getServices', { clusterId }, { retry: 0 });
  const outdated = data?.hosts.filter(needsUpdate) ?? [];
  const services = data?.hosts.flatMap((host) => host.services) ?? [];
  const isComplete = services.every(({ file }) => file !== 'not-installed');
  const heads = [
    t({ en: 'Host', zh: '主机' }),
    t({ en: 'Node', zh: '节点' }),
    t({ en: 'Service', zh: '系统服务' }),
    t({ en: 'State', zh: '状态' }),
    t({ en: 'Notes', zh: '说明' }),
  ];
  return (
    <Panel
      title={t({ en: 'Services', zh: '系统服务' })}
      actions={
        <>
          {mayOperate ? (
            <>
              <Button kind={isComplete ? 'plain' : 'primary'} onClick={() => setChosen('install')}>
                {t(unitWords.install)}…
              </Button>
              <Menu label={t({ en: 'More', zh: '更多' })} ofActions>
                {rarer.map((operation) => (
                  <Button
                    key={operation}
                    kind={operation === 'remove' ? 'danger' : 'quiet'}
                    onClick={() => setChosen(operation)}
                  >
                    {t(unitWords[operation])}…
                  </Button>
                ))}
              </Menu>
            </>
          ) : null}
          <Button busy={isFetching} onClick={() => refetch()}>
            <RefreshCw aria-hidden className="size-3.5" />
            {t({ en: 'Refresh', zh: '刷新' })}
          </Button>
        </>
      }
    >
      {services.length > 0 ? (
        <p className="px-4 pt-3 pb-2 font-semibold text-base">{t(verdictOf(services))}</p>
      ) : null}
      <OutdatedServices hosts={outdated} onUpdate={mayOperate ? () => setChosen('update') : undefined} />
      {controllers ? <ComeBack {...props} seconds={data?.comeBack} toRestart={data?.toRestart} /> : null}
      {error ? <ErrorNotice error={shownError(error, unanswered)} /> : null}
      {!data && isFetching ? (
        <div className="p-4">
          <Spinner label={t({ en: 'Checking the hosts…', zh: '正在查看主机现状…' })} />
        </div>
      ) : null}
      {data?.hosts.length === 0 ? (
        <EmptyState title={t({ en: 'The cluster has no hosts.', zh: '集群没有主机。' })} />
      ) : null}
      {data && data.hosts.length > 0 ? (
        <Table wide label={t({ en: 'Services', zh: '系统服务' })} heads={heads}>
          {data.hosts.map((host) => (
            <ServiceRows key={host.hostId} host={host} />
          ))}
        </Table>
      ) : null}
      {chosen ? (
        <ServicesDialog
          clusterId={clusterId}
          operation={chosen}
          hosts={chosen === 'update' ? outdated : (data?.hosts ?? [])}
          onClose={() => setChosen(undefined)}
        />
      ) : null}
    </Panel>
  );
}
