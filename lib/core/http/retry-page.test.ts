import { afterEach, expect, test, vi } from 'vitest';
import { retryPage } from './retry-page';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const cutOff = () =>
  new Response(new ReadableStream({ start: (to) => to.error(new TypeError('network error')) }));

test.each([
  ['no response', () => Promise.reject(new TypeError('Failed to fetch'))],
  ['a proxy’s error', async () => new Response('', { status: 502 })],
  ['a response that breaks off', async () => cutOff()],
])('after %s, only the open page is requested again, and not before Deck is back', async (_, fail) => {
  vi.useFakeTimers();
  let isUp = false;
  const plain = vi.fn(() => (isUp ? Promise.resolve(new Response('page')) : fail()));
  vi.stubGlobal('window', { fetch: plain });
  vi.stubGlobal('location', new URL('http://deck/runs/r1'));
  retryPage(() => isUp);
  for (const other of ['/api/cancelRun', '/hosts?_rsc=a']) await window.fetch(other).catch(() => undefined);
  const page = window.fetch('/runs/r1?_rsc=a');
  await vi.advanceTimersByTimeAsync(60_000);
  expect(plain).toHaveBeenCalledTimes(3);
  isUp = true;
  await vi.advanceTimersByTimeAsync(1000);
  expect(await (await page).text()).toBe('page');
  expect(plain).toHaveBeenCalledTimes(4);
});
