'use client';

import type { ReactNode } from 'react';
import { useRequest } from '@/components/form/use-request';
import { useLiveCluster } from '@/components/monitoring/status/use-live';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import { isUnavailable } from '@/lib/monitoring/overview/rows';

/** Why the chosen nodes are down. The log of a node that was killed does not say so. */
export function LogOutages({ clusterId, aliases }: { clusterId: string; aliases: string[] }): ReactNode {
  const t = useT();
  const nodes = useLiveCluster(clusterId)?.nodes ?? [];
  const down = nodes
    .filter((node) => isUnavailable(node) && aliases.includes(node.alias))
    .map(({ alias }) => alias);
  const { data } = useRequest(
    'listOutages',
    { clusterId },
    { enabled: down.length > 0, refetchInterval: 15_000 },
  );
  return data?.outages
    .filter(({ alias }) => down.includes(alias))
    .map(({ alias, why, remedy }) => (
      <div key={alias} className="border-line border-b p-3">
        <Notice kind="warning" title={t({ en: `${alias} is down`, zh: `${alias} 已停止` })}>
          {t(why)} {remedy ? t(remedy) : null}
        </Notice>
      </div>
    ));
}
