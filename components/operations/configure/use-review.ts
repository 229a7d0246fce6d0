'use client';

import { useQuery } from '@tanstack/react-query';
import { post } from '@/components/form/requests';
import { shownError } from '@/components/form/use-request';
import { groupLines, groupText, isGroupKey } from '@/lib/cluster/revisions/documents';
import { type SettingMark, settingMarks } from '@/lib/cluster/revisions/setting-marks';
import type { ConfigReview, ConfigView } from '@/lib/cluster/revisions/types';
import { changeOf, type Session } from '@/lib/core/config/edit-session';
import { forbids } from '@/lib/core/findings/finding';
import { useConfig } from './config-provider';

/** Debounce delay while the user types. */
const pauseMs = 500;

function marksOf(
  { findings, existing, conflicts }: ConfigReview,
  view: ConfigView,
  { drafts }: Session,
): SettingMark[] {
  // The lines of a merged file are not those of the draft.
  if (conflicts.length > 0) return [];
  const files = view.documents.map(({ key, text: base }) => {
    const text = drafts[key]?.text ?? base;
    // The Raft group stores no comments or blank lines, so the review does not count them.
    const isStripped = view.ha && isGroupKey(key) && text !== base;
    return { key, base, text: isStripped ? groupText(key, groupLines(key, text)) : text };
  });
  const old = new Set(existing?.map((at) => findings[at]));
  return settingMarks(files, findings, (finding) => !old.has(finding));
}

/**
 * Returns the review of the pending edits and the findings that block them. Disabled while the review dialog is
 * open, because it makes its own request. All callers share one request.
 */
export function useReview() {
  const { clusterId, session, mayEdit, view, reviewing } = useConfig();
  const { note: _unsent, ...change } = changeOf(clusterId, session);
  // Another user's change to a config file invalidates the review.
  const present = change.documents.map(({ key }) => view?.documents.find((d) => d.key === key)?.hash);
  const { data, error, isFetching, isPlaceholderData } = useQuery({
    queryKey: ['previewConfig', change, present],
    queryFn: async ({ signal }) => {
      await new Promise((resolve) => setTimeout(resolve, pauseMs));
      signal.throwIfAborted();
      const review = await post('previewConfig', change, signal);
      return { ...review, marks: view && review.shown ? marksOf(review.shown, view, session) : [] };
    },
    enabled: mayEdit && view !== undefined && !reviewing,
    placeholderData: (before) => before,
    staleTime: 10_000,
    gcTime: 60_000,
  });
  return {
    review: data?.shown,
    /** Findings that block applying the edits. */
    against: data?.findings.filter(forbids) ?? [],
    /** The findings at the settings that cause them. */
    marks: data?.marks ?? [],
    /** True until the review reflects the latest edit. */
    checking: isFetching || isPlaceholderData,
    failed: error ? shownError(error) : undefined,
  };
}
