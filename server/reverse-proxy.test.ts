import { afterEach, expect, test, vi } from 'vitest';
import { addressProblem } from '@/components/entry/shell/address-problem';
import { failedActionError } from '@/components/form/gateway-error';
import { gatewayError } from '@/lib/core/http/gateway-error';

afterEach(() => vi.unstubAllGlobals());

test('a proxy’s status names its setting, and other statuses are not blamed on a proxy', () => {
  expect(gatewayError(413)?.remedy?.en).toContain('client_max_body_size');
  expect([0, 200, 500].map(gatewayError)).toEqual([undefined, undefined, undefined]);
});

test('a failed action is explained by its own request only', async () => {
  const page = 'http://deck.example/hosts';
  const entries = [
    { name: page, startTime: 1, responseStatus: 413 },
    { name: page, startTime: 5, responseStatus: 504 },
    { name: 'http://deck.example/api/hosts', startTime: 9, responseStatus: 502 },
  ];
  vi.stubGlobal('location', { href: `${page}#a` });
  class LateObserver {
    constructor(private readonly report: (list: object) => void) {}
    observe = () => setImmediate(() => this.report({ getEntries: () => entries }));
    disconnect = vi.fn();
  }
  vi.stubGlobal('PerformanceObserver', LateObserver);
  const codes = (await Promise.all([4, 8].map(failedActionError))).map((error) => error?.code);
  expect(codes).toEqual(['PROXY-TIMEOUT', undefined]);
});

test.each([
  ['http://127.0.0.1:3000', '10.0.0.5:3000', 'http://10.0.0.5:3000', undefined],
  ['http://deck.example:8081', 'deck.example', 'http://deck.example:8081', undefined],
  ['http://127.0.0.1:3000', 'deck.example', 'http://deck.example:8081', 'PROXY-HOST'],
  ['http://127.0.0.1:3000', '127.0.0.1:3000', 'https://deck.example', 'PROXY-HOST'],
  ['https://deck.example', '10.0.0.5:3000', 'http://10.0.0.5:3000', 'SIGN-IN-NEEDS-HTTPS'],
])('DECK_URL %s, Host %s, browser at %s: %s', (deckUrl, host, origin, code) => {
  expect(addressProblem({ deckUrl, host }, origin, origin.startsWith('https:'))?.code).toBe(code);
});
