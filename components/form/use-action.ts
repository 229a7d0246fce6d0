'use client';

import { startTransition, useState } from 'react';
import type { ShownError } from '@/components/ui/error-notice';
import { useToast } from '@/components/ui/toast';
import type { InputOf, RequestName, ResultOf, SaveName } from '@/lib/api/requests';
import { requestPath } from '@/lib/change-control/words';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { renderChangedPage } from './outdate';
import { post } from './requests';
import { shownError } from './use-request';

/** Sends something to Deck. Throws a `FetchError`. */
export type Action<I, T> = (input: I) => Promise<T>;
export type Noted<N extends RequestName> = InputOf<N> & { note?: string | undefined };

export interface Outcomes<T> {
  /** The state that it sets appears together with the page's new content. */
  done?: (data: T) => unknown;
  failed?: (error: ShownError) => void;
  success?: Text | undefined;
  /** The result holds a secret that Deck cannot show again, so it does not wait for a page that may never come. */
  showsOnce?: boolean;
}

export interface Running<I> {
  run(input: I): void;
  busy: boolean;
  error: ShownError | undefined;
  clear(): void;
}

/** Sends a request, or calls a function that does, and tracks its busy state and error. A save needs `useSave`. */
export function useAction<N extends Exclude<RequestName, SaveName>>(
  name: N,
  outcomes?: Outcomes<ResultOf<N>>,
): Running<Noted<N>>;
export function useAction<I, T>(action: Action<I, T>, outcomes?: Outcomes<T>): Running<I>;
export function useAction<T>(given: string | Action<never, T>, outcomes: Outcomes<T> = {}): Running<never> {
  const [error, setError] = useState<ShownError>();
  const [busy, setBusy] = useState(false);
  const toast = useToast();
  const t = useT();
  const run = async (input: never): Promise<void> => {
    setError(undefined);
    setBusy(true);
    let data: T;
    try {
      data = await (typeof given === 'string'
        ? (post(given as RequestName, input) as Promise<T>)
        : given(input));
    } catch (thrown) {
      const shown = shownError(thrown);
      // The change waits for approval.
      if (shown.requestId) location.assign(requestPath(shown.requestId));
      setError({ ...shown, retry: () => void run(input) });
      setBusy(false);
      return outcomes.failed?.(shown);
    }
    const finish = (): void => {
      if (outcomes.success) toast('ok', t(outcomes.success));
      outcomes.done?.(data);
      renderChangedPage({ later: outcomes.showsOnce });
      setBusy(false);
    };
    if (outcomes.showsOnce) finish();
    // Only the result is a transition. While an asynchronous one is pending, React holds back every navigation.
    else startTransition(finish);
  };
  return { run: (input) => void run(input), busy, error, clear: () => setError(undefined) };
}
