'use client';

import { ArrowRight, RotateCw } from 'lucide-react';
import type { ReactNode } from 'react';
import { ClusterPicture } from '@/components/monitoring/picture/cluster-picture';
import { cx } from '@/components/ui/cx';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { NodeOutcome, PlanSummary, Presence } from '@/lib/runs/outline-view';

const words: Record<Presence, Text> = {
  running: { en: 'up', zh: '运行' },
  down: { en: 'down', zh: '停止' },
  unknown: { en: 'unknown', zh: '未知' },
  absent: { en: 'removed', zh: '移除' },
};

const changes = ({ before, after, restarts }: NodeOutcome): boolean => restarts || before !== after;

function Outcome({ node }: { node: NodeOutcome }): ReactNode {
  const t = useT();
  const { before, after, restarts } = node;
  if (!changes(node))
    return (
      <span className={cx('text-xs', before === 'down' ? 'text-failed' : 'text-muted')}>
        {t(words[before])}
      </span>
    );
  const mark = 'flex items-center gap-1 rounded px-1 font-medium text-xs';
  if (restarts)
    return (
      <span className={`${mark} bg-attention-ground text-attention`}>
        <RotateCw aria-hidden className="size-3" />
        {t({ en: 'restarts', zh: '将重启' })}
      </span>
    );
  return (
    <span
      className={cx(
        mark,
        after === 'running' ? 'bg-running-ground text-running' : 'bg-failed-ground text-failed',
      )}
    >
      {t(before === 'absent' ? { en: 'new', zh: '新增' } : words[before])}
      <ArrowRight aria-label={t({ en: 'then', zh: '变为' })} className="size-3" />
      {t(words[after])}
    </span>
  );
}

/** The cluster before and after a plan. */
export function ReviewPicture({ summary }: { summary: PlanSummary | undefined }): ReactNode {
  const t = useT();
  if (!summary?.nodes) return null;
  return (
    <div className="**:max-h-none">
      <p className="mb-1 font-semibold">{t({ en: 'Before and after', zh: '变更前后' })}</p>

      <ClusterPicture
        bare
        hosts={[]}
        nodes={summary.nodes}
        // A restart of everything would leave nothing to fold.
        isNotable={({ before, after, restarts }) =>
          before !== after || (restarts && !summary.nodes?.every(changes))
        }
        node={(node) => (
          <>
            <span className="mr-auto truncate">{node.alias}</span>
            <Outcome node={node} />
          </>
        )}
      />
    </div>
  );
}
