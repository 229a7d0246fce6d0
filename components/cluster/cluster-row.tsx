'use client';

import { memo, type ReactNode } from 'react';
import { VerdictLink } from '@/components/health/verdict-link';
import { AlertCount } from '@/components/monitoring/status/alert-count';
import { VerdictBadge } from '@/components/table-backups/backup/verdict-badge';
import { Badge, type Tone } from '@/components/ui/badge';
import { Link } from '@/components/ui/link';
import { Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import type { ClusterSummary } from '@/lib/cluster/records/schemas';
import { useT, useZone } from '@/lib/core/i18n/client';
import { counted, type Text } from '@/lib/core/text';
import { licenceDaysLeft, SOON_DAYS } from '@/lib/core/time/licence-days';
import type { Attention, HealthSummary } from '@/lib/health/types';
import { configWords } from '@/lib/health/words';
import { type ClusterCondition, rowCondition } from '@/lib/monitoring/overview/fleet';
import { usageTone } from '@/lib/monitoring/overview/usage';
import type { StatusSummary } from '@/lib/monitoring/status/types';
import { backupWords } from '@/lib/table-backups/policies/verdict-words';
import { LicenceBadge } from './badges';
import { EnvironmentBadge } from './environment/badge';

export const heads = {
  cluster: { en: 'Cluster', zh: '集群' },
  health: { en: 'Health', zh: '健康状况' },
  state: { en: 'State', zh: '状态' },
  disk: { en: 'Fullest disk', zh: '磁盘最高使用率' },
  backup: { en: 'Last table backup', zh: '最近库表备份' },
  config: { en: 'Config', zh: '配置' },
  incidents: { en: 'Incidents in 7 days', zh: '近 7 天事件' },
} satisfies Record<string, Text>;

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

const outdatedState = { tone: 'plain', text: { en: 'outdated', zh: '数据已过期' } } as const;
const flow = 'flex flex-wrap items-center gap-x-2 gap-y-1';
const link = 'hover:underline';
const detail = 'text-sm text-muted';

function Disk(disk: NonNullable<Attention['disk']>): ReactNode {
  const tone = usageTone(disk);
  const used = `${Math.round(disk.share * 100)}%`;
  return <span title={disk.alias}>{tone === 'running' ? used : <Badge tone={tone}>{used}</Badge>}</span>;
}

function Backup({ at, missing, verdict }: Attention['backup']): ReactNode {
  const t = useT();
  return (
    <span className={flow}>
      {at ? <Time at={at} /> : missing && t(missing)}
      {verdict && backupWords[verdict][0] !== 'running' ? <VerdictBadge verdict={verdict} /> : null}
    </span>
  );
}

function ExpiringLicence({ clusterId, licenceExpires, at }: StatusSummary): ReactNode {
  const t = useT();
  const zone = useZone();
  if (!licenceExpires || (licenceDaysLeft(licenceExpires, new Date(at), zone) ?? Infinity) > SOON_DAYS)
    return null;
  return (
    <Link href={`/clusters/${clusterId}/licence`} className={`${link} ${detail} gap-1`}>
      {t({ en: 'Licence', zh: '授权许可' })} <LicenceBadge expires={licenceExpires} at={at} />
    </Link>
  );
}

interface Props {
  cluster: ClusterSummary;
  summary: StatusSummary | undefined;
  /** The number of open incidents. */
  alerts: number;
  version: string;
  health: HealthSummary | undefined;
  outdated: boolean;
}

export const ClusterRow = memo(function ClusterRow({
  cluster,
  summary,
  alerts,
  version,
  health,
  outdated,
}: Props): ReactNode {
  const t = useT();
  const seen = stateOf(rowCondition(summary));
  const state = outdated && seen.tone === 'running' ? outdatedState : seen;
  const attention = health?.attention;
  const base = `/clusters/${cluster.id}`;
  const nodes = t({ en: counted(cluster.nodes, 'node'), zh: `${cluster.nodes} 个节点` });
  return (
    <tr className={outdated ? 'outdated' : undefined}>
      <Td phone="wide">
        <div className={flow}>
          <Link className="touch font-medium text-accent hover:underline max-md:text-lg" href={base}>
            {cluster.name}
          </Link>
          <EnvironmentBadge environment={cluster.environment} />
        </div>
        <div className={detail}>{version ? `${version} · ${nodes}` : nodes}</div>
        {summary ? <ExpiringLicence {...summary} /> : null}
      </Td>
      <Td phone="wide">
        <VerdictLink clusterId={cluster.id} summary={health} />
        {attention?.cause ? (
          <div className="text-sm md:line-clamp-2" title={t(attention.cause)}>
            {t(attention.cause)}
          </div>
        ) : null}
      </Td>
      <Td>
        <Badge tone={state.tone}>{t(state.text)}</Badge>{' '}
        {summary?.activeRun ? (
          <Link href={`/runs/${summary.activeRun.id}`}>
            <Badge tone="starting">{t(summary.activeRun.title)}</Badge>
          </Link>
        ) : null}
      </Td>
      <Td label={t(heads.disk)}>
        {attention?.disk ? (
          <Link href={`${base}/data#free-space`} className={link}>
            <Disk {...attention.disk} />
          </Link>
        ) : (
          '—'
        )}
      </Td>
      <Td label={t(heads.backup)}>
        {attention ? (
          <Link href={`${base}/backups/tables`} className={link}>
            <Backup {...attention.backup} />
          </Link>
        ) : (
          '—'
        )}
      </Td>
      <Td label={t(heads.config)}>
        {attention
          ? configWords(attention).map(({ text, page, isDue }) => (
              <Link key={page} href={`${base}/${page}`} className={`${link} mr-1 mb-0.5 inline-block`}>
                {isDue ? (
                  <Badge tone="attention">{t(text)}</Badge>
                ) : (
                  <span className="text-muted">{t(text)}</span>
                )}
              </Link>
            ))
          : '—'}
      </Td>
      <Td label={t(heads.incidents)}>
        {attention ? (
          <Link href={`/alerts/history?cluster=${cluster.id}`} className={`${link} inline-block min-w-6`}>
            {attention.incidents}
          </Link>
        ) : (
          '—'
        )}{' '}
        {alerts > 0 ? (
          <Link href="/alerts">
            <AlertCount clusterId={cluster.id}>
              {t({ en: `${alerts} open`, zh: `${alerts} 个未恢复` })}
            </AlertCount>
          </Link>
        ) : null}
      </Td>
    </tr>
  );
});
