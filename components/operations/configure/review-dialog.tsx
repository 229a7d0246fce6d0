'use client';

import { useState } from 'react';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { lazily } from '@/components/ui/lazily';
import { Panel } from '@/components/ui/panel';
import type { DocumentDiff, MoveOffer } from '@/lib/cluster/revisions/types';
import { changeOf, countChanges, without } from '@/lib/core/config/edit-session';
import { useT } from '@/lib/core/i18n/client';
import { useConfig } from './config-provider';
import { ConflictPanel } from './conflict-panel';
import { DocumentDiffs } from './document-diffs';
import { MoveOffers } from './move-offers';
import { NotInEffect, RestartChoices } from './restart-panel';
import { ExistingFindings, NewFindings } from './review-findings';
import { UnfinishedLines } from './unfinished-lines';

const MoveDialog = lazily(async () => ({
  default: (await import('./disk-forms')).MoveDirectoryDialog,
}));

/** Reviews a change before it is applied. */
export function ReviewDialog() {
  const { reviewing, mayEdit } = useConfig();
  return mayEdit && reviewing ? <Review /> : null;
}

/** Each setting stands alone, and its neighbours would push the rest of the review out of sight. */
const changedLines = (diff: DocumentDiff): DocumentDiff => ({
  ...diff,
  lines: diff.lines.filter(({ op }) => op === 'add' || op === 'remove'),
});

function Review() {
  const t = useT();
  const { clusterId, session, update, closeReview, reviewTitle } = useConfig();
  const [moving, setMoving] = useState<{ offer: MoveOffer; isOnlyEdit: boolean }>();
  const { note, revertOf } = session;
  const change = { ...changeOf(clusterId, session), note: '' };
  const isEdited = change.documents.length > 0;
  const begun = () => {
    update((before) => without(before));
    closeReview();
  };
  if (moving)
    return (
      <MoveDialog
        clusterId={clusterId}
        {...moving.offer}
        onBegun={moving.isOnlyEdit ? begun : closeReview}
        onClose={() => setMoving(undefined)}
      />
    );
  return (
    <OperationDialog
      kind="configure"
      input={isEdited ? change : undefined}
      note={note}
      onNote={(typed) => update((before) => ({ ...before, note: typed }))}
      title={
        revertOf === undefined
          ? (reviewTitle ?? t({ en: 'Review the change', zh: '预览变更' }))
          : t({ en: `Review: revert to revision ${revertOf}`, zh: `预览：恢复修订 ${revertOf}` })
      }
      verb={(review) =>
        session.restart === 'rolling' && review?.restart.length
          ? { en: 'Apply and restart', zh: '应用并重启' }
          : { en: 'Apply', zh: '应用' }
      }
      form={(review) => (
        <>
          <UnfinishedLines />
          {isEdited ? null : <p>{t({ en: 'There are no changes.', zh: '没有修改。' })}</p>}
          {review ? <RestartChoices review={review} /> : null}
        </>
      )}
      details={(review) => review && <ExistingFindings review={review} />}
      onBegun={begun}
      onClose={closeReview}
    >
      {(review) => (
        <>
          {review.conflicts.map((conflict) => (
            <ConflictPanel key={`${conflict.key} ${conflict.theirsHash}`} conflict={conflict} />
          ))}
          {review.moves ? (
            <MoveOffers
              offers={review.moves}
              onChoose={(offer) =>
                setMoving({
                  offer,
                  isOnlyEdit: review.moves?.length === 1 && countChanges(session).changes === 1,
                })
              }
            />
          ) : null}
          <Panel>
            <DocumentDiffs diffs={review.diffs.map(changedLines)} />
          </Panel>
          <NewFindings review={review} />
          <NotInEffect review={review} />
        </>
      )}
    </OperationDialog>
  );
}
