import { expect, test } from 'vitest';
import { shownError } from '@/components/form/use-request';
import { addressProblem } from '@/components/shell/address-problem';
import { gatewayError } from '@/lib/core/http/gateway-error';

test('a proxy’s status names its setting, and other statuses are not blamed on a proxy', () => {
  expect(gatewayError(413)?.remedy?.en).toContain('client_max_body_size');
  expect([0, 200, 500].map(gatewayError)).toEqual([undefined, undefined, undefined]);
});

test('a failed request shows Deck’s own error, or else what a proxy means by its status', () => {
  const errors = [{ status: 503, shown: { code: 'STANDBY' } }, { status: 504 }, {}];
  expect(errors.map((error) => shownError(error).code)).toEqual([
    'STANDBY',
    'PROXY-TIMEOUT',
    'DECK-UNREACHABLE',
  ]);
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
