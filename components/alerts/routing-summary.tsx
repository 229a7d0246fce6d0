'use client';

import type { ReactNode } from 'react';
import { Badge } from '@/components/ui/badge';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { Routing } from '@/lib/platform/announcements/routing';
import { type Choice, type Clusters, clusterChoices, ruleChoices } from './routing-choices';
import { useRules } from './rule-texts';

export function RoutingSummary({ routing, clusters }: { routing: Routing; clusters: Clusters }): ReactNode {
  const t = useT();
  const kinds = useRules();
  const { repeatMinutes, mentions } = routing;
  const only = (ids: string[] | null, choices: Choice[], none: Text): ReactNode => {
    if (!ids) return null;
    const names = choices.filter(({ id }) => ids.includes(id)).map(({ name }) => t(name));
    if (names.length === 0) return <Badge tone="attention">{t(none)}</Badge>;
    const text = t({ en: `Only: ${names.join(', ')}`, zh: `仅限：${names.join('、')}` });
    return <p>{text}</p>;
  };
  return (
    <div className="text-sm text-muted empty:hidden">
      {only(routing.clusters, clusterChoices(clusters), {
        en: 'its clusters were removed',
        zh: '所选集群已移除',
      })}
      {only(routing.rules, ruleChoices(kinds), { en: 'health reports only', zh: '仅健康报告' })}
      {repeatMinutes ? (
        <p>{t({ en: `Repeats every ${repeatMinutes} min`, zh: `每 ${repeatMinutes} 分钟重复提醒` })}</p>
      ) : null}
      {mentions.length > 0 ? <p>{mentions.map((person) => `@${person}`).join(' ')}</p> : null}
    </div>
  );
}
