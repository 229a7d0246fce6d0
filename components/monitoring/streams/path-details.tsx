'use client';

import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import type { PathRow } from '@/lib/monitoring/streams/view-types';
import { StateBadge } from './paths-table';
import StreamCharts from './stream-charts';
import { amount, stateWords } from './words';

interface Props {
  clusterId: string;
  path: PathRow;
  mayChange: boolean;
}

/** One subscription's state, whole error and history. */
export default function PathDetails({ clusterId, path, mayChange }: Props) {
  const t = useT();
  const { run, busy, error } = useAction('expectSubscription');
  const depth = amount(path.depth);
  const limit = amount(path.limit);
  return (
    <div className="flex flex-col gap-3 p-4">
      <p className="break-all font-mono text-sm">{path.topic}</p>
      <p>
        <StateBadge state={path.state} /> {t(stateWords[path.state].means)}
      </p>
      {path.limit ? (
        <p>
          {t({
            en: `The queue holds ${depth} of at most ${limit} rows.`,
            zh: `队列深度 ${depth}，上限 ${limit}。`,
          })}
        </p>
      ) : null}
      {path.error ? (
        <pre className="whitespace-pre-wrap break-words rounded bg-raised p-2 font-mono text-xs">
          {path.error}
        </pre>
      ) : null}
      {path.isOptional ? (
        <Notice
          action={
            mayChange ? (
              <Button
                small
                busy={busy}
                onClick={() => run({ clusterId, node: path.node, topic: path.topic })}
              >
                {t({ en: 'Report it again', zh: '恢复告警' })}
              </Button>
            ) : null
          }
        >
          {t({
            en: 'Deck does not report this subscription when it disappears.',
            zh: '该订阅消失时，Deck 不会告警。',
          })}
        </Notice>
      ) : null}
      <ErrorNotice error={error} />
      <StreamCharts clusterId={clusterId} path={path} />
    </div>
  );
}
