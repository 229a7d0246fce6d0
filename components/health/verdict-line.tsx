'use client';

import type { ReactNode } from 'react';
import { QueriesProvider } from '@/components/form/queries-provider';
import { Badge } from '@/components/ui/badge';
import { Link } from '@/components/ui/link';
import { useT } from '@/lib/core/i18n/client';
import { countWords, verdictWords } from '@/lib/health/words';
import { healthTones } from './tones';
import { useHealth } from './use-health';

const link = 'text-accent underline';

function Line({ clusterId }: { clusterId: string }): ReactNode {
  const t = useT();
  const { data: health, error } = useHealth(clusterId);
  if (!health || error) return <span className="text-muted">{t({ en: 'No verdict', zh: '暂无结论' })}</span>;
  const steps = health.entries.filter(({ nextStep, accepted }) => nextStep && !accepted);
  return (
    <>
      <Badge tone={healthTones[health.verdict]}>{t(verdictWords[health.verdict])}</Badge>
      <Link
        className={`${link} xl:truncate`}
        title={t(countWords(health))}
        href={`/clusters/${clusterId}/health`}
      >
        {t(countWords(health))}
      </Link>
      {steps.length > 0 ? (
        <span className="flex flex-wrap gap-x-3 gap-y-1 lg:ml-auto xl:shrink-0">
          <span className="text-muted">{t({ en: 'Next steps:', zh: '后续步骤：' })}</span>
          {steps.map(({ key, title, fix }) => (
            <Link key={key} className={link} href={fix.href} title={t(title)}>
              {t(fix.label)}
            </Link>
          ))}
        </span>
      ) : null}
    </>
  );
}

export default function VerdictLine({ clusterId }: { clusterId: string }): ReactNode {
  return (
    <QueriesProvider>
      <Line clusterId={clusterId} />
    </QueriesProvider>
  );
}
