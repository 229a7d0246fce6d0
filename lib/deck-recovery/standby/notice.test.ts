import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { sha256 } from '@/lib/core/hashes/sha256';
import { showNotice } from './notice';

test('a standby serves its metrics, but only for the metrics token', async () => {
  const active = { name: 'deck-a', url: 'http://deck-a' };
  showNotice({ state: 'standby', active, metricsToken: { sha256: sha256('right') } });
  const server = createServer((globalThis as { deckNotice?: RequestListener }).deckNotice);
  onTestFinished(() => {
    showNotice(undefined);
    server.close();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/metrics`;
  const answer = await fetch(url, { headers: { authorization: 'Bearer right' } });
  expect(answer.status).toBe(200);
  expect(await answer.text()).toMatch(/^deck_active 0$/m);
  for (const query of ['', '?token=wrong']) expect((await fetch(url + query)).status).toBe(401);
});
