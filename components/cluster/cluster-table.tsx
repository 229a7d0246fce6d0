'use client';

import { type ReactNode, useState } from 'react';
import { useVerdicts } from '@/components/health/use-verdicts';
import { useAlertCounts, useLiveSummaries } from '@/components/monitoring/status/use-live';
import { controlClass } from '@/components/ui/field';
import { Table } from '@/components/ui/table';
import type { ClusterSummary } from '@/lib/cluster/records/schemas';
import { useT } from '@/lib/core/i18n/client';
import { severityOf } from '@/lib/health/groups';
import { arrangeFleet, rowCondition } from '@/lib/monitoring/overview/fleet';
import { ClusterRow, heads } from './cluster-row';
import { useOutdated } from './use-outdated';
import { useSteadyOrder } from './use-steady-order';

/** The columns have fixed shares and their words wrap, so that no name or cause can widen the table. */
const layout = [
  '[&_tbody]:wrap-anywhere [&_tbody_*]:whitespace-normal [&_table]:table-fixed',
  'min-[72rem]:[&_:is(td,th)]:px-2 min-[72rem]:[&_th]:whitespace-normal',
  '[&_th:nth-child(1)]:w-[19%] [&_th:nth-child(3)]:w-[13%] [&_th:nth-child(4)]:w-[9%]',
  '[&_th:nth-child(5)]:w-[14%] [&_th:nth-child(6)]:w-[11%] [&_th:nth-child(7)]:w-[10%]',
].join(' ');

/** All deployed clusters, worst first, live. */
export function ClusterTable({
  clusters,
  pollS = 10,
}: {
  clusters: ClusterSummary[];
  /** The background polling interval. */
  pollS?: number;
}): ReactNode {
  const verdicts = useVerdicts();
  const isOutdated = useOutdated(pollS);
  const t = useT();
  const summaries = new Map(useLiveSummaries().map((summary) => [summary.clusterId, summary]));
  const { incidents } = useAlertCounts();
  const [text, setText] = useState('');
  const [onlyProblems, setOnlyProblems] = useState(false);
  const all = clusters.map((cluster) => {
    const summary = summaries.get(cluster.id);
    const alerts = incidents?.[cluster.id] ?? 0;
    const health = verdicts?.[cluster.id];
    const version = health?.versions?.join(' + ') ?? summary?.version ?? cluster.version ?? '';
    return {
      cluster,
      summary,
      alerts,
      version,
      health,
      severity: severityOf(health?.current),
      risks: health?.risks ?? 0,
      hasCriticalRisk: health?.hasCriticalRisk ?? false,
      name: cluster.name,
      environment: cluster.environment,
      ...rowCondition(summary),
    };
  });
  const [rows, hold] = useSteadyOrder(arrangeFleet(all, text, onlyProblems));
  const filterLabel = t({ en: 'Filter by name, version or environment', zh: '按名称、版本或环境筛选' });
  return (
    // The first verdicts must sort the rows at once.
    <div className={layout} onPointerMove={verdicts && hold}>
      {clusters.length > 1 ? (
        <div className="flex flex-wrap items-center gap-x-4 gap-y-2 border-line border-b px-3 py-2">
          <div className="w-full md:w-80">
            <input
              className={controlClass}
              type="search"
              aria-label={filterLabel}
              placeholder={filterLabel}
              value={text}
              onChange={(event) => setText(event.target.value)}
            />
          </div>
          <label className="flex items-center gap-2">
            <input
              type="checkbox"
              checked={onlyProblems}
              onChange={(event) => setOnlyProblems(event.target.checked)}
            />
            {t({ en: 'Only with problems', zh: '仅显示异常集群' })}
          </label>
          <span role="status" className="ml-auto text-muted">
            {t({
              en: `${rows.length} of ${all.length} clusters`,
              zh: `显示 ${rows.length} 个，共 ${all.length} 个`,
            })}
          </span>
        </div>
      ) : null}
      <Table stack label={t({ en: 'Clusters', zh: '集群' })} heads={Object.values(heads).map(t)}>
        {rows.map(({ cluster, summary, alerts, version, health }) => (
          <ClusterRow
            key={cluster.id}
            cluster={cluster}
            summary={summary}
            alerts={alerts}
            version={version}
            health={health}
            outdated={summary !== undefined && isOutdated(summary)}
          />
        ))}
      </Table>
      {rows.length === 0 ? (
        <p className="p-6 text-center text-muted">
          {t({ en: 'No cluster matches the filter.', zh: '没有符合筛选条件的集群。' })}
        </p>
      ) : null}
    </div>
  );
}
