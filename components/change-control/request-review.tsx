'use client';

import type { ReactNode } from 'react';
import { shownError } from '@/components/form/use-request';
import { DocumentDiffs } from '@/components/operations/configure/document-diffs';
import { ReviewBody } from '@/components/operations/review/review-body';
import { ErrorNotice } from '@/components/ui/error-notice';
import { FoldRow } from '@/components/ui/fold-row';
import { lazily } from '@/components/ui/lazily';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import type { StoredReview } from '@/lib/change-control/schemas';
import { reviewWords } from '@/lib/change-control/state-names';
import { mergeSameDiffs } from '@/lib/cluster/revisions/same-diffs';
import { forbids } from '@/lib/core/findings/finding';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { useReviewNow, type Which } from './use-review-now';

/** It brings the labels of all fields, and only a setting's request needs it. */
const Differences = lazily(async () => ({
  default: (await import('@/components/ui/differences')).Differences,
}));

const OPEN_LINES = 30;

interface Props {
  which: Which;
  /** What the requester saw. */
  stored: StoredReview;
  /** Only an approver gets a new review. */
  isApprover: boolean;
  tools: ReactNode;
}

/** What a request would do. It says whether it shows the cluster as it is now, or as the requester saw it. */
export function RequestReview({ which, stored, isApprover, tools }: Props): ReactNode {
  const t = useT();
  const { data, error, isPending } = useReviewNow(which, isApprover);
  if (isApprover && isPending)
    return <Notice>{t({ en: 'Checking the cluster…', zh: '正在检查集群…' })}</Notice>;
  const {
    review = stored,
    changed = [],
    obstacle = error ? shownError(error) : undefined,
  } = (!error && data?.now) || {};
  const diffLines = mergeSameDiffs(review.diffs).reduce((sum, { lines }) => sum + lines.length + 2, 0);
  const accepted = { en: 'Hazards that the requester accepted', zh: '申请人已接受的风险' };
  const list = (texts: Text[]): ReactNode => (
    <ul className="list-disc whitespace-pre-line pl-5">
      {[...new Set(texts.map(t))].map((text) => (
        <li key={text}>{text}</li>
      ))}
    </ul>
  );
  // The review lists its blockers itself.
  const isListed = review.findings.some((each) => forbids(each) && each.rule === obstacle?.code);
  return (
    <>
      {isListed ? null : <ErrorNotice error={obstacle} />}
      {changed.length > 0 ? (
        <Notice kind="warning" title={t(reviewWords.changed)}>
          {list(changed)}
        </Notice>
      ) : null}
      <div className="flex flex-col gap-3 rounded border border-line bg-panel p-4 empty:hidden">
        {review.isSetting ? null : (
          <p className="text-muted">{t(review === stored ? reviewWords.stored : reviewWords.current)}</p>
        )}
        <ReviewBody review={review} hazardsTitle={changed.length > 0 ? undefined : accepted} tools={tools}>
          {review.meaning?.length ? (
            <div>
              <h2 className="font-semibold">{t({ en: 'Impact', zh: '影响' })}</h2>
              {list(review.meaning)}
            </div>
          ) : null}
          {review.changes ? <Differences changes={review.changes} /> : null}
          {review.diffs.length > 0 ? (
            <Panel>
              <FoldRow title={t({ en: 'Differences', zh: '差异' })} open={diffLines <= OPEN_LINES}>
                <DocumentDiffs diffs={review.diffs} />
              </FoldRow>
            </Panel>
          ) : null}
        </ReviewBody>
      </div>
    </>
  );
}
