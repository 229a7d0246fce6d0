// @needs hosts=0
import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { allowRetry, takeLoginSlot } from '@/lib/core/access/login-guard';
import { rememberingSilence } from '@/lib/core/async/silence';
import { outcome } from '@/lib/testing/outcome';
import { dial } from './dial';
import { dropped } from './handshake-errors';
import { newKeyPair } from './key-pair';
import { hostLogin, hostScope } from './logins';
import { decryptKey } from './private-key-worker';

const options = { timeoutMs: 60_000 };

afterEach(() => vi.restoreAllMocks());

async function hostThat(respond: (socket: Socket) => void) {
  const connected = vi.fn((socket: Socket) => respond(socket.on('error', () => {}).resume()));
  const server = createServer(connected);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  const login = { username: 'deck', sudo: 'none', hostKey: 'SHA256:x' } as const;
  return { connected, target: { address: '127.0.0.1', port, ...login } };
}

const speaksHttp = (socket: Socket) => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n');

test('a review tries an unreachable host only once', async () => {
  const { connected, target } = await hostThat(speaksHttp);
  const attempt = () => outcome(dial(target, options));
  const codes = await rememberingSilence(async () => [await attempt(), await attempt()]);
  expect(codes).toEqual(['SSH-UNREACHABLE', 'SSH-UNREACHABLE']);
  expect(connected).toHaveBeenCalledOnce();
});

test('a host that drops the connection is not tried again after the deadline', async () => {
  const { connected, target } = await hostThat((socket) => {
    // The client has set its timer by the time it sends its greeting.
    socket.once('data', () => {
      vi.spyOn(performance, 'now').mockReturnValue(performance.now() + options.timeoutMs);
      socket.end();
    });
  });
  const { text } = dropped(target, '', new Error('closed'));
  await expect(dial(target, options)).rejects.toMatchObject({ code: 'SSH-UNREACHABLE', text });
  expect(connected).toHaveBeenCalledOnce();
});

test('a key that cannot be decrypted fails the login without a connection', async () => {
  const { connected, target } = await hostThat(speaksHttp);
  expect(await outcome(dial({ ...target, privateKey: 'no key', passphrase: 'x' }, options))).toBe('SSH-AUTH');
  expect(connected).not.toHaveBeenCalled();
});

test('the decryption of a key ends at its deadline', async () => {
  vi.spyOn(AbortSignal, 'timeout').mockReturnValue(AbortSignal.abort());
  await expect(decryptKey(newKeyPair().private, 'x')).rejects.toThrow('takes too long to decrypt');
});

test('a password that the host has rejected fails the login without a connection', async () => {
  const host = await hostThat(speaksHttp);
  const target = { ...host.target, password: 'stale' };
  onTestFinished(() => allowRetry(hostScope(target)));
  await (await takeLoginSlot(hostLogin('ssh', target))).reject('Permission denied');
  expect(await outcome(dial(target, options))).toBe('SSH-AUTH');
  expect(host.connected).not.toHaveBeenCalled();
});
