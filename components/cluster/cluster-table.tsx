'use client';

import { memo, useState } from 'react';
import { useVerdicts } from '@/components/health/use-verdicts';
import { VerdictLink } from '@/components/health/verdict-link';
import { AlertCount } from '@/components/monitoring/status/alert-count';
import { useAlertCounts, useLiveSummaries } from '@/components/monitoring/status/use-live';
import { VerdictBadge } from '@/components/table-backups/backup/verdict-badge';
import { Badge, type Tone } from '@/components/ui/badge';
import { controlClass } from '@/components/ui/field';
import { Link } from '@/components/ui/link';
import { Table, Td } from '@/components/ui/table';
import type { ClusterSummary } from '@/lib/cluster/records/schemas';
import { useT } from '@/lib/core/i18n/client';
import { counted, type Text } from '@/lib/core/text';
import { verdicts as badges, type HealthSummary } from '@/lib/health/types';
import {
  arrangeFleet,
  type ClusterCondition,
  hasControllers,
  rowCondition,
} from '@/lib/monitoring/overview/fleet';
import type { StatusSummary } from '@/lib/monitoring/status/types';
import { showsQuorum } from '@/lib/state/condition';
import { LicenceBadge, QuorumBadge } from './badges';
import { useOutdated } from './use-outdated';

function stateOf({ state, down }: ClusterCondition): { tone: Tone; text: Text } {
  const states: Record<ClusterCondition['state'], { tone: Tone; text: Text }> = {
    unseen: { tone: 'plain', text: { en: 'not checked yet', zh: '尚未探测' } },
    stopped: { tone: 'stopped', text: { en: 'stopped', zh: '已停止' } },
    unreachable: { tone: 'failed', text: { en: 'unreachable', zh: '无法连接' } },
    election: { tone: 'attention', text: { en: 'electing a leader', zh: '正在选举' } },
    'no-quorum': { tone: 'failed', text: { en: 'no quorum', zh: '失去多数派' } },
    running: { tone: 'running', text: { en: 'running', zh: '运行中' } },
    'nodes-down': {
      tone: 'attention',
      text: { en: `${counted(down, 'node')} down`, zh: `${down} 个节点异常` },
    },
  };
  return states[state];
}

const nodesUp = { en: 'Nodes up', zh: '运行节点' };
const outdatedState = { tone: 'plain', text: { en: 'outdated', zh: '数据已过期' } } as const;

function Counts({ summary }: { summary: StatusSummary }) {
  const t = useT();
  let running = 0;
  let total = 0;
  for (const count of Object.values(summary.counts)) {
    running += count.running;
    total += count.total;
  }
  return (
    <span className={running === total ? undefined : 'font-semibold text-failed'}>
      {t({ en: `${running} of ${total}`, zh: `${running} / ${total}` })}
    </span>
  );
}

interface RowProps {
  cluster: ClusterSummary;
  summary?: StatusSummary | undefined;
  alerts: number;
  version: string;
  health: HealthSummary | undefined;
  withLeader: boolean;
  outdated: boolean;
}

const ClusterRow = memo(function ClusterRow({
  cluster,
  summary,
  alerts,
  version,
  health,
  withLeader,
  outdated,
}: RowProps) {
  const t = useT();
  const seen = stateOf(rowCondition(summary));
  const state = outdated && seen.tone === 'running' ? outdatedState : seen;
  return (
    <tr className={outdated ? 'outdated' : undefined}>
      <Td phone="wide">
        <Link
          className="touch font-medium max-md:block max-md:text-lg md:whitespace-nowrap text-accent hover:underline"
          href={`/clusters/${cluster.id}`}
        >
          {cluster.name}
        </Link>
      </Td>
      <Td>
        <VerdictLink clusterId={cluster.id} summary={health} />
      </Td>
      <Td>
        <Badge tone={state.tone}>{t(state.text)}</Badge>{' '}
        {summary?.activeRun ? (
          <Link href={`/runs/${summary.activeRun.id}`}>
            <Badge tone="starting" className="whitespace-normal!">
              {t(summary.activeRun.title)}
            </Badge>
          </Link>
        ) : null}
      </Td>
      {withLeader ? (
        <>
          <Td phone="hidden">{summary?.leader && hasControllers(summary) ? summary.leader : '—'}</Td>
          <Td phone="hidden">
            {summary?.quorum && showsQuorum(summary.condition) ? (
              <QuorumBadge quorum={summary.quorum} short />
            ) : (
              '—'
            )}
          </Td>
        </>
      ) : null}
      <Td label={t(nodesUp)} className="whitespace-nowrap">
        {summary && summary.condition !== 'unseen' ? <Counts summary={summary} /> : cluster.nodes}
      </Td>
      <Td phone="hidden">{version || '—'}</Td>
      <Td phone="hidden">
        {summary?.licenceExpires ? <LicenceBadge expires={summary.licenceExpires} at={summary.at} /> : '—'}
      </Td>
      <Td phone="hidden" className="**:whitespace-normal">
        {health?.backups ? (
          <Link href={`/clusters/${cluster.id}/backups/tables`}>
            <VerdictBadge verdict={health.backups} />
          </Link>
        ) : (
          '—'
        )}
      </Td>
      <Td label={t({ en: 'Alerts', zh: '告警' })} phone={alerts > 0 ? undefined : 'hidden'}>
        {alerts > 0 ? (
          <Link href="/alerts">
            <AlertCount clusterId={cluster.id}>{alerts}</AlertCount>
          </Link>
        ) : (
          '0'
        )}
      </Td>
    </tr>
  );
});

/** All deployed clusters, worst first, live. */
export function ClusterTable({
  clusters,
  pollS = 10,
}: {
  clusters: ClusterSummary[];
  /** The background polling interval. */
  pollS?: number;
}) {
  const verdicts = useVerdicts() ?? {};
  const isOutdated = useOutdated(pollS);
  const t = useT();
  const summaries = new Map(useLiveSummaries().map((summary) => [summary.clusterId, summary]));
  const { incidents } = useAlertCounts();
  const [text, setText] = useState('');
  const [onlyProblems, setOnlyProblems] = useState(false);
  const all = clusters.map((cluster) => {
    const summary = summaries.get(cluster.id);
    const alerts = incidents?.[cluster.id] ?? 0;
    const version = verdicts[cluster.id]?.versions?.join(' + ') ?? summary?.version ?? cluster.version ?? '';
    return {
      cluster,
      summary,
      alerts,
      version,
      severity: [...badges].reverse().indexOf(verdicts[cluster.id]?.current ?? 'unknown'),
      risks: verdicts[cluster.id]?.risks ?? 0,
      name: cluster.name,
      ...rowCondition(summary),
    };
  });
  const rows = arrangeFleet(all, text, onlyProblems);
  const filterLabel = t({ en: 'Filter by name or version', zh: '按名称或版本筛选' });
  const withLeader = all.some(({ summary }) => !summary || hasControllers(summary));
  const heads = [
    { en: 'Cluster', zh: '集群' },
    { en: 'Health', zh: '健康状况' },
    { en: 'State', zh: '状态' },
    ...(withLeader
      ? [
          { en: 'Leader', zh: 'Leader' },
          { en: 'Quorum', zh: '多数派' },
        ]
      : []),
    nodesUp,
    { en: 'Version', zh: '版本' },
    { en: 'Licence', zh: '授权许可' },
    { en: 'Table backups', zh: '库表备份' },
    { en: 'Alerts', zh: '告警' },
  ];
  return (
    <div className="xl:[&_:is(td,th)]:px-2">
      {clusters.length > 1 ? (
        <div className="flex flex-wrap items-center gap-x-4 gap-y-2 border-line border-b px-3 py-2">
          <div className="w-full md:w-64">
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
      <Table stack label={t({ en: 'Clusters', zh: '集群' })} heads={heads.map(t)}>
        {rows.map(({ cluster, summary, alerts, version }) => (
          <ClusterRow
            key={cluster.id}
            cluster={cluster}
            summary={summary}
            alerts={alerts}
            version={version}
            health={verdicts[cluster.id]}
            withLeader={withLeader}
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
