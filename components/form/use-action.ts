'use client';

import { useState, useTransition } from 'react';
import { offline, type ShownError } from '@/components/ui/error-notice';
import { useToast } from '@/components/ui/toast';
import type { ActionResult } from '@/lib/core/http/action-result';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { InputOf, RequestName, ResultOf, SaveName } from '@/lib/entry/api/requests';
import { requestAction } from '@/lib/entry/api/server-action';

export type Action<I, T> = (input: I) => Promise<ActionResult<T>>;
export type Noted<N extends RequestName> = InputOf<N> & { note?: string | undefined };
type Options<T> = { done?: (data: T) => unknown; failed?: () => void; success?: Text };

interface Running<I> {
  run(input: I): void;
  busy: boolean;
  error: ShownError | undefined;
  clear(): void;
}

/** Sends a change through the server action. A save needs `useSave`. */
export const send = <N extends Exclude<RequestName, SaveName>>(name: N, input: Noted<N>) =>
  requestAction(name, input) as Promise<ActionResult<ResultOf<N>>>;

/** Loads the explanations on demand, because every page has forms. If they cannot be loaded, Deck is down. */
const whyFailed = (since: number): Promise<ShownError> =>
  import('./gateway-error').then(
    async ({ failedActionError }) => (await failedActionError(since)) ?? offline,
    () => offline,
  );

/**
 * Sends a request, or calls a function that does, and tracks its busy state and error. `done` is called after success;
 * a promise that it returns counts as part of the action.
 */
export function useAction<N extends Exclude<RequestName, SaveName>>(
  name: N,
  options?: Options<ResultOf<N>>,
): Running<Noted<N>>;
export function useAction<I, T>(action: Action<I, T>, options?: Options<T>): Running<I>;
export function useAction<T>(given: string | Action<object, T>, options: Options<T> = {}): Running<object> {
  const action =
    typeof given === 'string'
      ? (input: object) => requestAction(given, input) as Promise<ActionResult<T>>
      : given;
  const [error, setError] = useState<ShownError>();
  const [busy, start] = useTransition();
  const toast = useToast();
  const t = useT();
  const run = (input: object): void =>
    start(async () => {
      setError(undefined);
      const since = performance.now();
      const result = await action(input).catch(
        async (): Promise<ActionResult<T>> => ({ ok: false, error: await whyFailed(since) }),
      );
      if (!result.ok) {
        setError({ ...result.error, retry: () => run(input) });
        options.failed?.();
        return;
      }
      if (options.success) toast('ok', t(options.success));
      await options.done?.(result.data);
    });
  return { run, busy, error, clear: () => setError(undefined) };
}
