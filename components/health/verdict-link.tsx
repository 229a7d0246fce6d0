'use client';

import type { ReactNode } from 'react';
import { Badge, type Tone } from '@/components/ui/badge';
import { Link } from '@/components/ui/link';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { besideBadge } from '@/lib/health/groups';
import type { HealthSummary } from '@/lib/health/types';
import { verdictWords } from '@/lib/health/words';
import type { Availability } from '@/lib/state/answers';
import { healthTones } from './tones';
import { useVerdicts } from './use-verdicts';

interface Props {
  clusterId: string;
  summary?: HealthSummary | undefined;
  /** A run is changing the cluster as planned, so the question is whether clients can write. */
  inRun?: boolean;
}

const writeWords: Record<Availability, [Tone, Text]> = {
  yes: ['running', { en: 'Clients can write', zh: '客户端可写入' }],
  partial: ['attention', { en: 'Some writes fail', zh: '部分写入失败' }],
  no: ['failed', { en: 'Clients cannot write', zh: '客户端暂时无法写入' }],
  unknown: ['plain', { en: 'Checking writes', zh: '正在确认能否写入' }],
};

export function VerdictLink({ clusterId, summary, inRun }: Props): ReactNode {
  const t = useT();
  const accepted = summary?.verdict === 'healthy' ? summary.counts.accepted : 0;
  const [tone, writes] = inRun && summary?.answers ? writeWords[summary.answers.service.writes] : [];
  const beside = summary && !writes && besideBadge(summary);
  const isCritical = summary?.hasCriticalRisk;
  return (
    <Link
      href={`/clusters/${clusterId}/health`}
      className="inline-flex flex-wrap items-center gap-x-2 gap-y-1"
    >
      {writes && summary?.current !== 'critical' ? null : (
        <Badge tone={healthTones[summary?.current ?? 'unknown']}>
          {t(summary ? verdictWords[summary.current] : { en: 'No verdict', zh: '暂无结论' })}
          {accepted > 0 ? t({ en: `, ${accepted} accepted`, zh: `，已接受 ${accepted} 项风险` }) : null}
        </Badge>
      )}
      {writes ? (
        <Badge tone={tone} className="live">
          {t(writes)}
        </Badge>
      ) : null}
      {beside && isCritical ? <Badge tone="failed">{t(beside)}</Badge> : null}
      {beside && !isCritical ? (
        <span className="whitespace-nowrap text-sm text-muted underline">{t(beside)}</span>
      ) : null}
    </Link>
  );
}

export default function CurrentVerdict({
  initial,
  ...props
}: Omit<Props, 'summary'> & { initial?: Props['summary'] }): ReactNode {
  const verdicts = useVerdicts(props.clusterId);
  return <VerdictLink {...props} summary={verdicts ? verdicts[props.clusterId] : initial} />;
}
