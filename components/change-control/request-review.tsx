import type { ReactNode } from 'react';
import { DocumentDiffs } from '@/components/operations/configure/document-diffs';
import { ReviewBody } from '@/components/operations/review/review-body';
import { ErrorNotice } from '@/components/ui/error-notice';
import { FoldRow } from '@/components/ui/fold-row';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import type { ReviewNow } from '@/lib/change-control/review-now';
import type { StoredReview } from '@/lib/change-control/schemas';
import { reviewWords } from '@/lib/change-control/state-names';
import { mergeSameDiffs } from '@/lib/cluster/revisions/same-diffs';
import { forbids } from '@/lib/core/finding';
import { getT } from '@/lib/core/i18n/locale';
import type { Text } from '@/lib/core/text';
import { SettingDifferences } from './request-decision';

const OPEN_LINES = 30;

interface Props {
  /** What the requester saw. */
  stored: StoredReview;
  /** Only for a user who may approve. */
  current: Promise<ReviewNow> | undefined;
  tools: ReactNode;
}

/** What a request would do. It says whether it shows the cluster as it is now, or as the requester saw it. */
export async function RequestReview({ stored, current, tools }: Props): Promise<ReactNode> {
  const t = await getT();
  const { review = stored, changed = [], obstacle } = (await current) ?? {};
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
          {review.changes ? <SettingDifferences changes={review.changes} /> : null}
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
