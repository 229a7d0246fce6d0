import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { type ForwardingServer, forwardingServer } from '@/lib/testing/ssh/server';
import { connectHost } from './connect';
import { SshPool } from './pool';
import type { SshTarget } from './types';

const options = { timeoutMs: 60_000 };
let pool: SshPool;
let minutes = 0;

beforeEach(() => {
  pool = new SshPool({ idleMs: 0 });
  pool.keep({ hosts: 2, idleMs: 600_000 });
  const now = performance.now.bind(performance);
  minutes = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => now() + minutes * 60_000);
});
afterEach(() => {
  pool.closeAll();
  vi.restoreAllMocks();
});

async function server(): Promise<ForwardingServer> {
  const started = await forwardingServer('127.0.0.1');
  onTestFinished(started.close);
  return started;
}

const use = async (target: SshTarget): Promise<void> => (await pool.get(target, options)).close();

test('a host and its jump host get one login an hour, and keep no old connection', async () => {
  const jump = await server();
  const host = await server();
  for (; minutes < 170; minutes += 7) await use({ ...host.target, via: jump.target });
  expect([jump.logins(), host.logins()]).toEqual([3, 3]);
  await expect.poll(() => [jump.signedIn(), host.signedIn()]).toEqual([1, 1]);
  jump.revoke();
  pool.renew([host.target]);
  await expect(use({ ...host.target, via: jump.target })).rejects.toMatchObject({ code: 'SSH-UNREACHABLE' });
});

test('hosts beyond the bound displace no kept connection', async () => {
  const hosts = [await server(), await server(), await server()];
  for (let round = 0; round < 3; round++) {
    for (const { target } of hosts) await use(target);
    await expect.poll(() => hosts.map((host) => host.signedIn())).toEqual([1, 1, 0]);
  }
  expect(hosts.map((host) => host.logins())).toEqual([1, 1, 3]);
});

test.each<[string, (target: SshTarget) => unknown]>([
  ['an hour', () => (minutes = 60)],
  ['a renewal', (target) => pool.renew([target])],
  ['a rejected login elsewhere', (target) => connectHost(target, options).catch(() => {})],
])('a revoked credential is reported after %s, and stays so', async (_, happen) => {
  const { target, revoke, signedIn } = await server();
  await use(target);
  revoke();
  await happen(target);
  for (let round = 0; round < 2; round++)
    await expect(use(target)).rejects.toMatchObject({ code: 'SSH-AUTH' });
  await expect.poll(signedIn).toBe(0);
});

test('a changed credential gets a new connection, and the old one ends after its last use', async () => {
  const { target, logins, signedIn } = await server();
  const busy = await pool.get(target, options);
  await use({ ...target, username: 'other' });
  expect([logins(), busy.alive]).toEqual([2, true]);
  busy.close();
  await expect.poll(signedIn).toBe(1);
});
