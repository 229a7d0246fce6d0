'use client';

import { useEffect, useState } from 'react';
import { Badge } from '@/components/ui/badge';
import { ago } from '@/lib/core/format/when';
import { useT } from '@/lib/core/i18n/client';
import { isStale } from '@/lib/monitoring/overview/cluster-state';
import { useLiveStore } from './live-provider';
import { useLiveCluster, useLiveLink } from './use-live';

/** Returns the status's age in ms and whether it is stale, updated every second. Undefined before hydration. */
function useAge(clusterId: string): { ms: number; stale: boolean } | undefined {
  const store = useLiveStore();
  const status = useLiveCluster(clusterId);
  const [now, setNow] = useState<number>();
  useEffect(() => {
    const refresh = () => setNow(store.serverNow());
    refresh();
    const timer = setInterval(refresh, 1000);
    return () => clearInterval(timer);
  }, [store]);
  if (now === undefined || !status) return undefined;
  const at = Math.max(store.clock.at ?? 0, status.at);
  const intervalMs = store.clock.intervalMs ?? status.intervalMs;
  return { ms: now - at, stale: isStale({ at, intervalMs }, now) };
}

/** The status's age, and whether it is live, stale or disconnected. */
export function StatusAge({ clusterId }: { clusterId: string }) {
  const t = useT();
  const link = useLiveLink();
  const age = useAge(clusterId);
  const words = age ? t(ago(age.ms)) : '…';
  if (link === 'lost')
    return (
      <Badge tone="attention" className="stale">
        {t({ en: `Reconnecting, last updated ${words}`, zh: `正在重新连接，数据更新于${words}` })}
      </Badge>
    );
  if (age?.stale)
    return (
      <Badge tone="attention" className="stale">
        {t({ en: `Outdated, last updated ${words}`, zh: `数据已过期，更新于${words}` })}
      </Badge>
    );
  return (
    <span className="whitespace-nowrap text-sm text-muted">
      {t({ en: `Updated ${words}`, zh: `${words}更新` })}
    </span>
  );
}
