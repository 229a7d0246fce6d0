import { once } from 'node:events';
import { createServer } from 'node:net';
import { afterAll, expect, test } from 'vitest';
import { setTunnel } from '@/lib/protocols/dolphindb/tunnel-hook';
import { openThrough } from '@/lib/protocols/ssh/dial';
import { openSocket } from '@/lib/protocols/ssh/open-socket';
import { noRouteOn, noRouteTo } from '@/lib/protocols/ssh/route-errors';
import type { SshTarget } from '@/lib/protocols/ssh/types';
import { forwardingServer } from '@/lib/testing/ssh/server';
import { probePort } from './probe';

const jump = await forwardingServer('127.0.0.2');
const options = { timeoutMs: 60_000 };
const closed = { address: '127.0.0.5', port: 1 };
const probe = () => probePort({ host: closed.address, port: closed.port }, options.timeoutMs, () => {});

afterAll(() => {
  jump.close();
  setTunnel(async () => undefined);
});

test.each<[string, SshTarget]>([
  ['the host’s SSH service', { ...jump.target, port: 1 }],
  ['the jump host', { ...jump.target, address: '127.0.0.3', via: { ...jump.target, port: 1 } }],
])('a refusal by %s says nothing about the node', async (_, via) => {
  setTunnel(() => openThrough(via, closed, options));
  expect(await probe()).toMatchObject({
    result: 'silent',
    why: { en: expect.stringContaining('127.0.0.2') },
  });
});

test('a refusal that a host reports counts only on the last hop', async () => {
  const cause = Object.assign(new Error('(SSH) Channel open failure: Connection refused'), { reason: 2 });
  const refusal = noRouteOn(closed, jump.target, cause);
  setTunnel(() => Promise.reject(refusal));
  expect(await probe()).toEqual({ result: 'refuses', throughSsh: true });
  setTunnel(() => Promise.reject(noRouteTo(closed, jump.target, refusal)));
  expect((await probe()).result).toBe('silent');
});

test('a refusal at the host’s SSH address is the node’s own', async () => {
  setTunnel(() => openSocket(closed, options).catch(({ cause }) => Promise.reject(cause)));
  expect(await probe()).toEqual({ result: 'refuses' });
});

test('a route that times out names every hop, and blames none', async () => {
  const silent = createServer((socket) => socket.unref().on('error', () => {}))
    .listen(0, '127.0.0.6')
    .unref();
  await once(silent, 'listening');
  const via = { ...jump.target, address: '127.0.0.6', port: silent.address().port };
  await expect(openThrough({ ...jump.target, via }, closed, { timeoutMs: 1 })).rejects.toThrow(
    'no response on the SSH route 127.0.0.6 → 127.0.0.2',
  );
  silent.close();
});
