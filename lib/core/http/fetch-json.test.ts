import { afterEach, expect, test, vi } from 'vitest';
import { BUILD } from '@/lib/core/browser/build';
import { type FetchError, fetchJson } from './fetch-json';

afterEach(() => vi.unstubAllGlobals());

function answerWith(response: Response) {
  const fetch = vi.fn(async (_address: string, _init: RequestInit) => response);
  vi.stubGlobal('fetch', fetch);
  return fetch;
}

const failure = () => fetchJson<never>('/api/hosts').catch((error: FetchError) => error);

test('reads with GET, and posts a body as JSON', async () => {
  const read = answerWith(Response.json([1]));
  expect(await fetchJson('/api/hosts')).toEqual([1]);
  expect(read.mock.calls[0]?.[1]).toEqual({ headers: { 'deck-build': BUILD } });
  const post = answerWith(Response.json(null));
  const { signal } = new AbortController();
  expect(await fetchJson('/api/hosts', { body: {}, signal })).toBeNull();
  const headers = { 'content-type': 'application/json', 'deck-build': BUILD };
  expect(post).toHaveBeenCalledWith('/api/hosts', { method: 'POST', headers, body: '{}', signal });
});

test('keeps the server’s error with its code and remedy', async () => {
  const error = {
    code: 'NOT-FOUND',
    text: { en: 'Gone.', zh: '不存在。' },
    remedy: { en: 'Reload.', zh: '请刷新。' },
  };
  answerWith(Response.json({ error }, { status: 404 }));
  expect(await failure()).toMatchObject({ status: 404, shown: error });
});

test.each(['<h1>Bad Gateway</h1>', '', 'null', '{"error":"upstream timed out"}'])(
  'a gateway’s answer %j gives only its status',
  async (page) => {
    answerWith(new Response(page, { status: 502 }));
    const { status, shown } = await failure();
    expect([status, shown]).toEqual([502, undefined]);
  },
);
