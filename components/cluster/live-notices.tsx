'use client';

import { useEffect, useRef, useState } from 'react';
import { useLiveCluster, useLiveSummary } from '@/components/monitoring/status/use-live';
import { CloseButton } from '@/components/ui/close-button';
import { Notice } from '@/components/ui/notice';
import { useWhen } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import { goesAsPlanned, type LeaderChange, leaderChange } from '@/lib/monitoring/overview/cluster-state';
import type { ClusterStatus } from '@/lib/monitoring/status/types';

function useLeaderChange(
  status: ClusterStatus | undefined,
  isPlanned: boolean,
): [LeaderChange | undefined, () => void] {
  const before = useRef<string>(undefined);
  const [change, setChange] = useState<LeaderChange>();
  useEffect(() => {
    if (!status) return;
    const found = leaderChange(before.current, status);
    if (isPlanned) setChange(undefined);
    else if (found) setChange(found);
    if (status.leader) before.current = status.leader.alias;
  }, [status, isPlanned]);
  return [change?.now === status?.leader?.alias ? change : undefined, () => setChange(undefined)];
}

/** Non-blocking notices about leader changes and gaps in the status. */
export function LiveNotices({ clusterId }: { clusterId: string }) {
  const t = useT();
  const { moment } = useWhen();
  const status = useLiveCluster(clusterId);
  const isPlanned = goesAsPlanned(status?.nodes ?? [], useLiveSummary(clusterId)?.activeRun);
  const [change, dismiss] = useLeaderChange(status, isPlanned);
  // A run moves the leader and stops nodes on purpose.
  if (!status || isPlanned) return null;
  // The incident of such a host says the same.
  const isExplained = status.nodes.some(({ health, hidden }) => health === 'unreachable' || hidden);
  const when = change && moment(change.at, Date.now());
  return (
    <div className="flex flex-col gap-2 empty:hidden">
      {change ? (
        <Notice action={<CloseButton onClose={dismiss} label={{ en: 'Dismiss', zh: '关闭' }} />}>
          {t({
            en: `${change.now} has replaced ${change.before} as the leader controller (elected at ${when}).`,
            zh: `leader 已切换为 ${change.now}（原为 ${change.before}），当选时间 ${when}。`,
          })}
        </Notice>
      ) : null}
      {status.problems.length > 0 && !isExplained ? (
        <Notice kind="warning" title={t({ en: 'Status is incomplete', zh: 'Deck 未能获取全部信息' })}>
          <ul>
            {status.problems.map((problem) => (
              <li key={problem.en}>{t(problem)}</li>
            ))}
          </ul>
        </Notice>
      ) : null}
    </div>
  );
}
