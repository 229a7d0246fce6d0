import type { InputOf, RequestName, ResultOf } from '@/lib/api/requests';
import { fetchJson, fetchOk } from '@/lib/core/http/fetch-json';
import { outdate } from './outdate';

/** Returns the address of a GET request or an upload, for a link or a stream. A list repeats its parameter. */
export function addressOf<N extends RequestName>(name: N, input: InputOf<N>): string {
  const pairs = Object.entries(input).flatMap(([key, value]) =>
    [value ?? []].flat().map((each) => [key, String(each)]),
  );
  return pairs.length > 0 ? `/api/${name}?${new URLSearchParams(pairs)}` : `/api/${name}`;
}

/** Fetches a GET request. Throws a `FetchError`. */
export const read = <N extends RequestName>(
  name: N,
  input: InputOf<N>,
  signal?: AbortSignal,
): Promise<ResultOf<N>> => fetchJson(addressOf(name, input), { signal });

/** Fetches a POST request, and outdates what it has changed. Throws a `FetchError`. */
export async function post<N extends RequestName>(
  name: N,
  input: InputOf<N>,
  signal?: AbortSignal,
): Promise<ResultOf<N>> {
  const response = await fetchOk(`/api/${name}`, { body: input, signal });
  const result = await response.json();
  const changes = response.headers.get('deck-changes');
  if (changes) outdate(JSON.parse(changes), true);
  return result;
}
