'use client';

import { useRouter } from 'next/navigation';
import { Link } from '@/components/ui/link';
import { bytes, share } from '@/lib/core/format/figures';
import { useT } from '@/lib/core/i18n/client';
import { runsQueries } from '@/lib/core/topology/roles';
import { MOST_LINES } from '@/lib/monitoring/overview/chart-events';
import { memoryLimitOf } from '@/lib/monitoring/overview/usage';
import type { NodeStatus } from '@/lib/monitoring/status/types';
import { workloadPath } from '@/lib/workspace/workload/view/address';
import { type ChartKind, HistoryCharts, line } from './history-charts';
import { cpuChart, queriesChart } from './load-charts';
import { RangePicker } from './range-picker';
import { useView } from './use-view';

const kinds: ChartKind[] = [
  cpuChart,
  {
    title: { en: 'Memory', zh: '内存' },
    lines: [line('memoryUsed', 'used', '已用')],
    show: bytes,
  },
  {
    title: { en: 'Free disk space', zh: '磁盘剩余空间' },
    lines: [line('diskFreeSpaceRatio', 'lowest of the nodes', '各节点最低')],
    show: share,
  },
  queriesChart,
];

interface Props {
  clusterId: string;
  nodes: NodeStatus[];
  /** The nodes that match the filters. */
  rows: NodeStatus[];
}

/** Returns the limit of the nodes' total, or the lowest of their own limits. */
function limitOf(nodes: NodeStatus[], isTotal: boolean): number | undefined {
  const limits = nodes
    .filter(({ health }) => health === 'running')
    .map((node) => memoryLimitOf(node) ?? Number.POSITIVE_INFINITY);
  const limit = isTotal ? limits.reduce((sum, each) => sum + each, 0) : Math.min(...limits);
  return Number.isFinite(limit) ? limit : undefined;
}

/** Current and past resource usage of a cluster's data and compute nodes. */
export default function ClusterCharts({ clusterId, nodes, rows }: Props) {
  const t = useT();
  const router = useRouter();
  const [{ hours, perNode = false }, change] = useView();
  const workers = nodes.filter(runsQueries);
  const matching = new Set(rows);
  const wanted = perNode && workers.length > 1 ? workers.filter((node) => matching.has(node)) : [];
  const drawn = wanted.slice(0, MOST_LINES);
  return (
    <section
      aria-label={t({ en: 'Usage over time', zh: '资源使用趋势' })}
      className="rounded border border-line bg-panel px-3 py-2"
    >
      <div className="mb-2 flex flex-wrap items-center justify-between gap-x-5 gap-y-1">
        <h2 className="mr-auto font-semibold">
          {t(
            nodes.length > 1
              ? { en: 'Usage of data and compute nodes', zh: '数据节点和计算节点的资源使用' }
              : { en: 'Usage', zh: '资源使用' },
          )}
        </h2>
        <p className="text-sm text-muted">
          <Link className="touch inline-block text-accent underline" href={workloadPath(clusterId)}>
            {t({ en: 'Why was it slow?', zh: '为什么慢？' })}
          </Link>{' '}
          <span className="max-lg:hidden">
            {t({ en: 'Drag over a chart.', zh: '可在图表上拖选时间段。' })}
          </span>
        </p>
        {workers.length > 1 ? (
          <label className="flex items-center gap-1.5 text-sm">
            <input
              type="checkbox"
              checked={perNode}
              onChange={(event) => change({ perNode: event.target.checked })}
            />
            {t({ en: 'A line per node', zh: '按节点显示' })}
          </label>
        ) : null}
        <RangePicker hours={hours} onChange={(chosen) => change({ hours: chosen })} />
      </div>
      {wanted.length > drawn.length ? (
        <p className="mb-2 text-sm text-muted">
          {t({
            en: `The charts show ${drawn.length} of ${wanted.length} nodes. Filter the table to choose others.`,
            zh: `图表显示 ${wanted.length} 个节点中的 ${drawn.length} 个，可通过节点表的筛选选择其他节点。`,
          })}
        </p>
      ) : null}
      <HistoryCharts
        nodes={drawn.map(({ alias }) => alias)}
        memoryLimit={drawn.length > 0 ? limitOf(drawn, false) : limitOf(workers, true)}
        clusterId={clusterId}
        kinds={kinds}
        hours={hours}
        onSelect={(period) => router.push(workloadPath(clusterId, period))}
        none={{
          en: 'No data yet. Metrics appear while the cluster runs.',
          zh: '暂无记录。集群运行后显示。',
        }}
      />
    </section>
  );
}
