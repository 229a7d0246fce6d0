'use client';

import type { ReactNode } from 'react';
import { QueriesProvider } from '@/components/form/queries-provider';
import { Badge } from '@/components/ui/badge';
import { Link } from '@/components/ui/link';
import { useT } from '@/lib/core/i18n/client';
import type { Health } from '@/lib/health/types';
import { countWords, verdictWords } from '@/lib/health/words';
import { healthTones } from './tones';
import { useHealth } from './use-health';

const link = 'text-accent underline';

export interface VerdictProps {
  clusterId: string;
  /** Shown until the first request returns. */
  initial: Health | undefined;
}

function Line({ clusterId, initial }: VerdictProps): ReactNode {
  const t = useT();
  const { data: health = initial, error } = useHealth(clusterId);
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

export default function VerdictLine(props: VerdictProps): ReactNode {
  return (
    <QueriesProvider>
      <Line {...props} />
    </QueriesProvider>
  );
}
