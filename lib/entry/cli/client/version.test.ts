import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { deckVersion } from '@/lib/core/version';
import { handleApi } from '@/lib/entry/api/handle';
import { ending } from '@/lib/testing/fixed-client';
import { Api } from './api';

const refusal = { error: { code: 'DECK-STANDBY', text: { en: 'Refused.', zh: '已拒绝。' } } };

test.each([
  [deckVersion, 200, 'done'],
  ['0.0.1', 200, 'CLIENT-VERSION 5'],
  ['0.0.1', 404, 'CLIENT-VERSION 5'],
  [undefined, 200, 'CLIENT-VERSION 5'],
  // What stands in front of the API names no version.
  [undefined, 403, 'DECK-STANDBY 3'],
])('a response with the version %s and the status %i ends as %s', async (version, status, expected) => {
  const received: unknown[] = [];
  const server = createServer(({ headers }, response) => {
    received.push(headers['deck-version']);
    response.writeHead(status, version ? { 'deck-version': version } : {});
    response.end(JSON.stringify(status === 200 ? {} : refusal));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const url = new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}/api/v1`);
  const api = new Api({ url, token: 'deck_test', source: { from: 'DECK_TOKEN' } });
  expect(await ending(api.get('/clusters'))).toBe(expected);
  expect(received).toEqual([deckVersion]);
});

test('the server refuses a command of another version before it does anything', async () => {
  const headers = { 'deck-version': '0.0.1' };
  const response = await handleApi(
    new Request('http://deck/api/v1/runs/r1/cancel', { method: 'POST', headers }),
  );
  expect(response.headers.get('deck-version')).toBe(deckVersion);
  expect((await response.json()).error.code).toBe('CLIENT-VERSION');
});
