import { afterAll, expect, test, vi } from 'vitest';
import { openThrough } from '@/lib/protocols/ssh/dial';
import type { SshTarget } from '@/lib/protocols/ssh/types';
import { fakePeer } from '@/lib/testing/dolphindb/fake-peer';
import { type ForwardingServer, forwardingServer } from '@/lib/testing/ssh/server';
import { DdbInt } from './client';
import { openSession } from './session';
import { setTunnel } from './tunnel-hook';

const peer = await fakePeer(() => new DdbInt(7));
const site = `${peer.host}:${peer.port}`;
const jump = await forwardingServer('127.0.0.2');
const host = await forwardingServer('127.0.0.3');
const closed = await forwardingServer('127.0.0.4', { forwards: false });
afterAll(() => {
  for (const each of [peer, jump, host, closed]) each.close();
});

/** Reaches nodes through a host that is itself behind a jump host. */
function go(via: ForwardingServer, target: SshTarget = { ...host.target, via: via.target }): void {
  setTunnel(({ host: address, port }, timeoutMs) => openThrough(target, { address, port }, { timeoutMs }));
}
const open = () => openSession({ ...peer, timeoutMs: 60_000 });
const nobody = () => expect.poll(() => [jump.signedIn(), host.signedIn()]).toEqual([0, 0]);

test('sessions through a host and a jump host share one SSH connection per hop, and close together if it drops', async () => {
  go(jump);
  const [first, second] = await Promise.all([open(), open()]);
  expect(await first.call('x')).toMatchObject({ value: 7 });
  expect(jump.asked).toEqual([`127.0.0.3:${host.target.port}`]);
  expect(host.asked).toEqual([site, site]);
  expect([jump.signedIn(), host.signedIn()]).toEqual([1, 1]);

  jump.cut();
  await expect.poll(() => [first.open, second.open]).toEqual([false, false]);
  await nobody();

  const again = await open();
  expect(await again.call('x')).toMatchObject({ value: 7 });
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  again.close();
  // The host's connection is released first, then the jump host's.
  await vi.waitFor(async () => {
    await vi.advanceTimersByTimeAsync(60_000);
    expect([jump.signedIn(), host.signedIn()]).toEqual([0, 0]);
  });
  vi.useRealTimers();
});

test('a tunnel error names the host where the route fails and suggests a fix', async () => {
  go(closed);
  expect(await open().catch((error) => error)).toMatchObject({
    code: 'DDB-UNREACHABLE',
    text: {
      en: expect.stringMatching(/The SSH service on 127\.0\.0\.4 does not allow forwarding to 127\.0\.0\.3/),
    },
    detail: { remedy: { en: expect.stringContaining('AllowTcpForwarding yes') } },
  });
  go(jump, { ...host.target, via: { ...jump.target, password: 'wrong' } });
  expect(await open().catch((error) => error)).toMatchObject({
    text: { en: expect.stringContaining('127.0.0.2 rejected the login of user deck') },
  });
  go(jump);
  const stopped = await openSession({ host: '127.0.0.5', port: 1 }).catch((error) => error);
  expect(stopped).toMatchObject({
    text: { en: expect.stringContaining('127.0.0.5:1 cannot be reached from 127.0.0.3.') },
  });
});
