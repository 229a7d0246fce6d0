'use client';

import { Badge, type Tone } from '@/components/ui/badge';
import { useT, useZone } from '@/lib/core/i18n/client';
import { counted, type Text } from '@/lib/core/text';
import { licenceDaysLeft, SOON_DAYS } from '@/lib/core/time/licence-days';
import type { RaftMembers } from '@/lib/monitoring/status/types';
import { type QuorumMargin, quorumMargin } from '@/lib/state/condition';

const quorumWords: Record<QuorumMargin | 'unknown', { tone: Tone; text: Text }> = {
  complete: { tone: 'running', text: { en: 'complete', zh: '完整' } },
  weakened: { tone: 'attention', text: { en: 'degraded', zh: '有节点离线' } },
  edge: {
    tone: 'attention',
    text: { en: 'at risk: no controller to spare', zh: '有风险：再停一个控制节点即不可用' },
  },
  unknown: { tone: 'attention', text: { en: 'cannot tell', zh: '无法确定' } },
  lost: { tone: 'failed', text: { en: 'lost', zh: '已丧失' } },
};

interface QuorumBadgeProps {
  quorum: RaftMembers;
  short?: boolean;
  /** A run has stopped the missing controllers. */
  planned?: boolean;
}

/** How many of the Raft members respond, with the resulting quorum state. */
export function QuorumBadge({ quorum, short, planned }: QuorumBadgeProps) {
  const t = useT();
  const worst = quorumMargin(quorum.alive, quorum.total);
  const best = quorumMargin(quorum.alive + (quorum.unconfirmed ?? 0), quorum.total);
  const { tone, text } = quorumWords[worst === best ? worst : 'unknown'];
  const members = t({ en: `${quorum.alive} of ${quorum.total}`, zh: `${quorum.alive} / ${quorum.total}` });
  if (short && tone === 'running')
    return (
      <span title={t(text)} className="whitespace-nowrap">
        {members}
        <span className="sr-only"> · {t(text)}</span>
      </span>
    );
  const isCalm = planned && tone === 'attention';
  return (
    <Badge tone={isCalm ? 'plain' : tone} className="live">
      <span title={t(text)}>{members}</span>
      <span className={short && tone !== 'failed' ? 'sr-only' : undefined}>· {t(text)}</span>
    </Badge>
  );
}

/** A licence's expiry date, highlighted when fewer than 30 days remain. */
export function LicenceBadge({ expires, at }: { expires: string; at: number }) {
  const t = useT();
  const days = licenceDaysLeft(expires, new Date(at), useZone()) ?? Number.POSITIVE_INFINITY;
  if (days < 0)
    return <Badge tone="failed">{t({ en: `expired ${expires}`, zh: `已于 ${expires} 到期` })}</Badge>;
  if (days <= SOON_DAYS)
    return (
      <Badge tone="attention">
        {t({ en: `${expires}, ${counted(days, 'day')} left`, zh: `${expires}，剩余 ${days} 天` })}
      </Badge>
    );
  return <span className="whitespace-nowrap">{t({ en: `until ${expires}`, zh: `至 ${expires}` })}</span>;
}
