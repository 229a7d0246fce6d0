import { afterEach, expect, test, vi } from 'vitest';
import type { Flags } from '../../usage';
import type { Context } from '../context';
import { givenLogin, sharedLogin } from './joining-login';

afterEach(() => vi.unstubAllEnvs());

const room = { hosts: ['0', '1'].map((id) => ({ id, name: id, isOwn: true })) };
const credentials = [{ id: 'root-like', sudo: 'nopasswd' }, { id: 'plain', sudo: 'none' }, { id: 'unread' }];

/** The first two hosts are the cluster's. */
function context(used: string[], flags: Flags = {}): Context {
  const hosts = [...used, 'other'].map((id, at) => ({
    id: `${at}`,
    username: 'ddb',
    credentialId: id,
    credential: id,
  }));
  const list = async (path: string): Promise<object[]> => (path === '/hosts' ? hosts : credentials);
  return { api: { list }, out: { progress: vi.fn() }, flags } as unknown as Context;
}

test('a new host takes the credential of the cluster’s hosts only if they share one', async () => {
  expect(await sharedLogin(room, context(['plain', 'plain']))).toEqual({ credential: 'plain' });
  expect(await sharedLogin(room, context(['plain', 'root-like']))).toBeUndefined();
  expect(await sharedLogin(room, context(['', '']))).toBeUndefined();
});

test.each<[string[], Flags, string]>([
  [['root-like', 'root-like'], {}, 'nopasswd'],
  [['plain', 'plain'], {}, 'none'],
  [['plain', 'root-like'], {}, 'auto'],
  [['unread', 'unread'], {}, 'auto'],
  [['root-like', 'root-like'], { sudo: 'none' }, 'none'],
  [['root-like', 'root-like'], { 'ssh-user': 'eve' }, 'none'],
])('beside hosts with %j, the flags %j mean sudo %s', async (used, flags, sudo) => {
  vi.stubEnv('DECK_SSH_PASSWORD', 'Garnet-4711');
  expect(await givenLogin(room, context(used, { 'ssh-user': 'ddb', ...flags }))).toMatchObject({ sudo });
});
