'use client';

import { type ReactNode, useState } from 'react';
import { useLive } from '@/components/monitoring/status/use-live';
import { Button } from '@/components/ui/button';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';

interface Props {
  clusterId: string | undefined;
  /** The review's subject has changed. */
  isStale: boolean;
  onCheck: () => void;
}

/** Says that a review no longer shows the cluster as it is. Mount it with the review's answer. */
export function OutdatedReview({ clusterId, isStale, onCheck }: Props): ReactNode {
  const t = useT();
  const nodes = useLive(({ cluster }) =>
    cluster && cluster.clusterId === clusterId
      ? cluster.nodes.map(({ alias, health }) => `${alias} ${health}`).join()
      : '',
  );
  const [reviewed, setReviewed] = useState(nodes);
  if (nodes && !reviewed) setReviewed(nodes);
  if (!isStale && (!nodes || nodes === reviewed)) return null;
  return (
    <Notice
      kind="warning"
      action={
        <Button small onClick={onCheck}>
          {t({ en: 'Check again', zh: '重新检查' })}
        </Button>
      }
    >
      {t({
        en: 'This review is outdated, because the cluster has changed since the checks.',
        zh: '检查之后集群已发生变化，以上结果已过时。',
      })}
    </Notice>
  );
}
