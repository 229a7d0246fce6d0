// How the browser asks Deck. Every page loads this file, so keep it small.
import { BUILD, BUILD_KEY } from '@/lib/core/browser/build';
import type { Remedy, Text } from '@/lib/core/text';

/** What `fetchJson` throws. Without a response, it has neither property. */
export interface FetchError extends Error {
  status?: number;
  /** The server's error. A proxy's error page has none. */
  shown?: { code: string; text: Text; remedy?: Remedy; seen?: string };
}

interface Options {
  /** Posted as JSON. Without it, the request is a GET. */
  body?: object;
  signal?: AbortSignal;
}

/** Returns Deck's response if it is a success. Throws a `FetchError`. */
export async function fetchOk(address: string, { body, signal }: Options = {}): Promise<Response> {
  const response = await fetch(address, {
    signal,
    headers: { [BUILD_KEY]: BUILD, ...(body && { 'content-type': 'application/json' }) },
    ...(body && { method: 'POST', body: JSON.stringify(body) }),
  });
  if (response.ok) return response;
  const { status } = response;
  const answer = await response.json().catch(() => undefined);
  const shown = answer?.error?.text ? answer.error : undefined;
  throw Object.assign(new Error(`${status}`), { status, shown });
}

/** Fetches JSON from Deck. Throws a `FetchError`. */
export async function fetchJson<T>(address: string, options?: Options): Promise<T> {
  return (await fetchOk(address, options)).json();
}
