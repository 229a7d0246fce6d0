'use client';

import type { ReactNode } from 'react';
import { Badge } from '@/components/ui/badge';
import { cx } from '@/components/ui/cx';
import { Link } from '@/components/ui/link';
import { Progress } from '@/components/ui/progress';
import { actorName } from '@/lib/core/format/actor-name';
import { formatDuration } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import { durationOf } from '@/lib/runs/duration';
import type { RunView } from '@/lib/runs/view';
import { wordsOf } from './words';

interface Props {
  run: RunView;
  now: number;
  /** The run is the whole page, because its cluster has no header. */
  isPage: boolean;
  actions: ReactNode;
}

/** A run's title, state, progress and buttons. */
export function RunHeader({ run, now, isPage, actions }: Props): ReactNode {
  const t = useT();
  const { tone, text } = wordsOf(run);
  const Heading = isPage ? 'h1' : 'h2';
  const facts = [
    t(actorName(run.requestedBy)),
    formatDuration(durationOf(run, now)),
    `${run.done}/${run.total} ${t({ en: 'steps', zh: '步' })}`,
    ...(run.attempt > 1 ? [t({ en: `attempt ${run.attempt}`, zh: `第 ${run.attempt} 次` })] : []),
  ];
  return (
    <header className="flex flex-col gap-1.5">
      <div className="flex flex-wrap items-center gap-x-4 gap-y-2">
        <div className="min-w-0 flex-1 basis-96">
          <Heading
            data-run-heading
            className={cx(
              'flex flex-wrap items-center gap-x-3 font-semibold',
              isPage ? 'text-xl' : 'text-lg',
            )}
          >
            {t(run.title)} <Badge tone={tone}>{t(text)}</Badge>
          </Heading>
          <p className="text-sm text-muted">
            {isPage ? (
              <>
                <Link className="text-accent underline" href={`/clusters/${run.clusterId}`}>
                  {run.clusterName}
                </Link>
                {' · '}
              </>
            ) : null}
            {facts.join(' · ')}
          </p>
        </div>
        <div className="flex max-w-full flex-wrap items-center gap-2 empty:hidden">{actions}</div>
      </div>
      <Progress
        tone={tone}
        value={run.done}
        max={run.total}
        label={t({ en: 'Steps done', zh: '已完成步骤' })}
      />
    </header>
  );
}
