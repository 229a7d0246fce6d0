import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { dirForFile } from '@/lib/testing/temp-dir';
import { Api } from '../client/api';
import { connectionOf } from '../client/connection';
import { saveLogin } from '../client/saved-login';
import { tokenAdvice } from './token';

const work = dirForFile('deck-token-');
const file = path.join(work, 'stale');
const text = (en: string) => ({ en, zh: en });
const error = {
  code: 'AUTH-REQUIRED',
  isTemporary: false,
  text: text('Not valid.'),
  remedy: text('Send "Authorization: Bearer".'),
};
const server = createServer((_, response) => response.writeHead(401).end(JSON.stringify({ error })));
await once(server.listen(0, '127.0.0.1'), 'listening');
afterAll(() => void server.close());
afterEach(() => void vi.unstubAllEnvs());

test.each([
  [{ DECK_TOKEN: 'deck_stale' }, {}, /variable DECK_TOKEN\..*unset DECK_TOKEN\./],
  [{ DECK_TOKEN_FILE: file }, {}, /stale, named by DECK_TOKEN_FILE/],
  [{ DECK_TOKEN: 'deck_other' }, { 'token-file': file }, /stale, named by --token-file/],
  [{}, {}, /saved login in .*login\.json/],
])('a rejected token’s origin is named (%#)', async (variables, flags, origin) => {
  const unset = { DECK_URL: undefined, DECK_TOKEN: undefined, DECK_TOKEN_FILE: undefined };
  for (const [name, value] of Object.entries({ ...unset, XDG_CONFIG_HOME: work, ...variables }))
    vi.stubEnv(name, value);
  writeFileSync(file, 'deck_stale');
  await saveLogin({ url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, token: 'deck_saved' });
  const { shown, problem } = await new Api(await connectionOf(flags))
    .get('/clusters')
    .catch((thrown) => thrown);
  expect(shown.remedy.en).toMatch(origin);
  expect(shown.remedy.en).not.toMatch(/Authorization|deck_(stale|saved)/);
  expect(problem).toEqual(error);
});

test.each([
  [true, 'Authorization is pending.', true],
  [false, 'Get a new one.', false],
])('only a token that can work again keeps its remedy (%s)', (isTemporary, remedy, isKept) => {
  const shown = tokenAdvice({ ...error, remedy: text(remedy), isTemporary }, { from: 'input' });
  expect(shown.remedy?.en.includes(remedy)).toBe(isKept);
});
