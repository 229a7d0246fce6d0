import { expect, test } from 'vitest';
import { Api } from './api';
import { loginLines } from './login-lines';

test('a rejected login leads to the page on which the password is entered', () => {
  const api = new Api({ url: new URL('https://deck.example/api/v1'), token: '', source: { from: 'input' } });
  const cluster = (id: string, key: string) => ({ id, name: id, health: { reasons: [{ key }] } as never });
  expect(loginLines([cluster('a', 'login-rejected'), cluster('b', 'node-down')], api)).toMatchObject([
    { en: expect.stringContaining('https://deck.example/clusters/a/health#login') },
  ]);
});
