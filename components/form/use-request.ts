import { skipToken, type UseQueryOptions, type UseQueryResult, useQuery } from '@tanstack/react-query';
import { offline, type ShownError } from '@/components/ui/error-notice';
import type { InputOf, RequestName, ResultOf } from '@/lib/api/requests';
import type { FetchError } from '@/lib/core/http/fetch-json';
import { gatewayError } from '@/lib/core/http/gateway-error';
import { post, read } from './requests';

type Options<N extends RequestName> = Partial<UseQueryOptions<ResultOf<N>>>;

/** Fetches a GET request, and again whenever its subject changes. Without an input, it waits. */
export function useRequest<N extends RequestName>(
  name: N,
  input: InputOf<N> | undefined,
  options?: Options<N>,
): UseQueryResult<ResultOf<N>> {
  return useQuery({
    queryKey: [name, input],
    queryFn: input ? ({ signal }) => read(name, input, signal) : skipToken,
    ...options,
  });
}

/**
 * Fetches a review or a check, which is a POST request that changes nothing. New input or unmounting aborts it. Its
 * answer stays as it is until `refetch`; `isStale` says that its subject has changed since. Without an input, it waits.
 */
export function useCheck<N extends RequestName>(
  name: N,
  input: InputOf<N> | undefined,
  options?: Options<N>,
): UseQueryResult<ResultOf<N>> {
  return useQuery({
    queryKey: [name, input],
    queryFn: input ? ({ signal }) => post(name, input, signal) : skipToken,
    meta: { isKept: true },
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
    retry: false,
    refetchOnReconnect: false,
    ...options,
  });
}

/** The "no response" error without its remedy. */
export const unanswered: ShownError = { code: offline.code, text: offline.text };

/** Returns the part of a thrown error that can be shown: Deck's own error, or else what a proxy means by its status. */
export function shownError(error: unknown, otherwise = offline): ShownError {
  const { shown, status } = (error ?? {}) as FetchError;
  return shown ?? gatewayError(status) ?? otherwise;
}
