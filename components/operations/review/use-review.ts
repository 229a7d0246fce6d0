'use client';

import { keepPreviousData } from '@tanstack/react-query';
import { useCallback, useImperativeHandle, useLayoutEffect } from 'react';
import { shownError, useCheck } from '@/components/form/use-request';
import { useRequestForm } from '@/components/form/use-request-form';
import type { FormBinding } from '@/components/ui/form';
import type { ControlledReview } from '@/lib/change-control/start';
import { useZone } from '@/lib/core/i18n/client';
import { givenConsent, noConsent } from './consent-fields';
import { checkTerms, noTerms } from './start-terms';
import { type StartName, useOpenStarted } from './use-open-started';

/** The request that reviews what another one starts. Both take the same input. */
const reviews = {
  startOperation: 'reviewOperation',
  resumeFromPage: 'reviewResume',
  setAutoRestartFromPage: 'reviewAutoRestart',
} as const;

export interface Reviewed {
  name: StartName;
  clusterId: string | undefined;
  /** Absent while a choice is still missing. */
  request: object | undefined;
  /** What the start adds to the request, or replaces in it. */
  more?: (shown: unknown) => object;
  /** The review that held a button's start back. It serves until the user checks again. */
  held?: ControlledReview;
  /** What the note field holds at first. */
  note?: string | undefined;
  /** The state of the operation's own fields, from `useFields`. The review's errors appear at these fields. */
  fields?: FormBinding | undefined;
  /** Called once the run has started. */
  onBegun?: (() => void) | undefined;
}

const OWN_FIELD = /^(note|startAt|overrideReason)$/;

/** Binds one form element to the review's answers and to the operation's own fields. */
function useJoined(own: FormBinding, other: FormBinding | undefined): FormBinding {
  useImperativeHandle(other?.ref, () => own.ref.current as HTMLFormElement, [own.ref]);
  const placeOwn = own.place;
  const placeOther = other?.place;
  const place: FormBinding['place'] = useCallback(
    (messages) =>
      (placeOther && !Object.keys(messages).every((path) => OWN_FIELD.test(path)) ? placeOther : placeOwn)(
        messages,
      ),
    [placeOwn, placeOther],
  );
  const ifValid: FormBinding['ifValid'] = (submit) =>
    other ? other.ifValid(() => own.ifValid(submit)) : own.ifValid(submit);
  return { ...own, place, ifValid };
}

/** Fetches a review, and holds the answers to it in the form that starts its run. */
export function useReview({ name, clusterId, request, more, held, note = '', fields, onBegun }: Reviewed) {
  const review = reviews[name] as 'reviewOperation';
  const checking = useCheck(review, request as never, {
    // A resume's input does not name the cluster whose changes outdate it.
    queryKey: [review, request && { clusterId, ...request }],
    initialData: held,
    placeholderData: keepPreviousData,
    refetchOnMount: !held && 'always',
  });
  const { isFetching: isChecking, dataUpdatedAt: answeredAt, isStale } = checking;
  const check = (): void => void checking.refetch();
  const error = checking.error && !isChecking ? shownError(checking.error) : undefined;
  // While new input is being reviewed, the previous review's fields stay visible but cannot be submitted.
  const known = request && !error ? checking.data : undefined;
  const seen = isChecking ? undefined : known;
  const zone = useZone();
  const form = useRequestForm(name as 'startOperation', {
    values: { terms: { ...noTerms, note }, consent: noConsent },
    input: ({ terms, consent }) =>
      ({
        ...request,
        ...more?.(known?.shown),
        ...(seen && {
          ...checkTerms(seen.control, terms, zone).options,
          consent: givenConsent(seen, consent),
          basis: seen.basis,
        }),
      }) as never,
    done: useOpenStarted(onBegun),
    // A blocker may have appeared since the review.
    failed: (refusal) => refusal.fields || check(),
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: a tick counts only for the review that it was given to
  useLayoutEffect(() => form.set({ consent: noConsent }), [seen, answeredAt]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a refusal is about the input that was sent
  useLayoutEffect(() => form.clear(), [JSON.stringify(request)]);
  const joined = useJoined(form, fields);
  // Checking the fields would remove the review's errors from them.
  const binding = error ? { ...joined, ifValid() {} } : joined;
  const verdict = seen && checkTerms(seen.control, form.values.terms, zone);
  return { known, seen, error, isChecking, isStale, answeredAt, check, form, binding, verdict };
}
