import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import ssh2 from 'ssh2';
import { expect, onTestFinished, test } from 'vitest';
import { allowRetry, rejectionOf } from '@/lib/core/access/login-guard';
import { dial, openThrough } from './dial';
import { probeHostKey } from './host-key';
import { newKeyPair } from './key-pair';
import { hostLogin, hostScope } from './logins';
import type { SshTarget } from './types';

const options = { timeoutMs: 60_000 };

/** A host that accepts the password `right`; `answer` delays its response. */
async function host({ banner = '', answer = async () => {} } = {}) {
  const attempts: string[] = [];
  const hostKeys = [newKeyPair().private];
  const server = new ssh2.Server({ hostKeys, ...(banner && { banner }) }, (client) => {
    client.on('error', () => undefined);
    client.on('authentication', async (ctx) => {
      if (ctx.method !== 'password') return ctx.reject(['password']);
      attempts.push(ctx.password);
      await answer();
      if (ctx.password === 'right') ctx.accept();
      else ctx.reject(['password']);
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const { address, port } = server.address() as AddressInfo;
  const { fingerprint: hostKey } = await probeHostKey(address, port, options);
  const target: SshTarget = { address, port, username: 'deck', password: 'stale', sudo: 'none', hostKey };
  return { target, attempts };
}

const codeOf = (work: Promise<{ destroy(): unknown }>) =>
  work.then(
    (open) => open.destroy() && 'ok',
    (error) => error.code,
  );

test('concurrent and later connections cause only one failed login, and a manual retry causes one more', async () => {
  const { target, attempts } = await host();
  const many = () => Promise.all(Array.from({ length: 6 }, () => codeOf(dial(target, options))));
  expect(new Set([...(await many()), ...(await many())])).toEqual(new Set(['SSH-AUTH']));
  expect(attempts).toEqual(['stale']);
  await allowRetry(hostScope(target));
  await many();
  expect(await codeOf(dial({ ...target, password: 'right' }, options))).toBe('ok');
  expect(attempts).toEqual(['stale', 'stale', 'right']);
});

test('a login rejection is remembered even if it arrives after the caller has cancelled', async () => {
  const caller = new AbortController();
  const { target, attempts } = await host({ answer: async () => caller.abort() });
  expect(await codeOf(dial(target, { ...options, signal: caller.signal }))).toBe('SSH-CANCELLED');
  expect(await codeOf(dial(target, options))).toBe('SSH-AUTH');
  expect(attempts).toEqual(['stale']);
});

test('repeated connections through a jump host cause only one failed login', async () => {
  const { target, attempts } = await host();
  for (const port of [8800, 8801, 8802])
    expect(await codeOf(openThrough(target, { address: '127.0.0.1', port }, options))).toBe(
      'SSH-UNREACHABLE',
    );
  expect(attempts).toEqual(['stale']);
});

test('a login rejected because the host is still booting is not remembered as a bad credential', async () => {
  const { target } = await host({ banner: 'System is booting up. See pam_nologin(8)' });
  expect(await codeOf(dial(target, options))).toBe('SSH-AUTH');
  expect(rejectionOf(hostLogin('ssh', target))).toBeUndefined();
});
