// @needs hosts=0
import { mkdtempSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Readable } from 'node:stream';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { withClient } from '@/lib/testing/client-context';
import { type Printed, printedBy } from '@/lib/testing/printed';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { dirForFile } from '@/lib/testing/temp-dir';
import type { Flags } from '../usage';
import { connectionOf } from './connection';
import { login, logout } from './login';
import { loginFile, saveLogin } from './saved-login';

const dir = dirForFile('login-');
withDatabase();
const client = withClient();
let url: string;
let token: string;

beforeEach(() => {
  vi.stubEnv('XDG_CONFIG_HOME', mkdtempSync(path.join(dir, 'home-')));
  for (const name of ['DECK_URL', 'DECK_TOKEN', 'DECK_TOKEN_FILE', 'DECK_CA_FILE'])
    vi.stubEnv(name, undefined);
  ({ DECK_URL: url = '', DECK_TOKEN: token = '' } = client().env);
});
afterEach(() => void vi.unstubAllEnvs());

function logIn(input: string, flags: Flags = {}, argument = url): Promise<Printed> {
  const stdin = vi.spyOn(process, 'stdin', 'get').mockReturnValue(Readable.from([input]) as never);
  return printedBy(() => login({ argument, flags, locale: 'en' })).finally(() => stdin.mockRestore());
}

test('a login is saved privately, survives a rejected one, and ends with logout', async () => {
  const done = await logIn(`${token}\n`);
  expect(done.stdout).toContain(`Logged in to ${url} as operator`);
  expect(JSON.stringify(done)).not.toContain(token);
  expect(statSync(loginFile()).mode & 0o777).toBe(0o600);
  expect((await logIn('deck_wrong')).code).toBe(5);
  await expect(logIn('')).rejects.toThrow('login needs a token');
  await expect(logIn('', {}, token)).rejects.toThrow(/^give the address of Deck, not the token/);
  expect(await connectionOf({})).toEqual({
    url: new URL(`${url}/api/v1`),
    token,
    source: { from: 'login', file: expect.stringContaining('login.json') },
  });
  for (const said of ['Removed', 'no saved login'])
    expect(
      (await printedBy(() => logout({ argument: undefined, flags: {}, locale: 'en' }))).stdout,
    ).toContain(said);
  expect(readdirSync(path.dirname(loginFile()))).toEqual([]);
});

test.each([
  '/clusters',
  '/clusters/c1/health?tab=logs#top',
  '/sign-in?back=%2Fhosts',
  '/api/v1/openapi.json',
])('an address copied with %s is saved without it', async (page) => {
  expect((await logIn(token, {}, url + page)).stdout).toContain(`Logged in to ${url} as`);
  expect((await connectionOf({})).url.href).toBe(`${url}/api/v1`);
});

test('https:// for a Deck that serves HTTP names the right address, and saves nothing', async () => {
  const { code, stderr } = await logIn(token, {}, url.replace('http', 'https'));
  expect([code, stderr]).toEqual([5, expect.stringContaining(`Use ${url} instead.`)]);
  expect(stderr).not.toMatch(/SSL|DECK_URL|firewall/);
  await expect(connectionOf({})).rejects.toThrow('DECK_URL');
});

test('a saved token and authority serve only their own address, and variables win', async () => {
  await saveLogin({ url, token, ca: 'saved' });
  expect(await connectionOf({ url: `${url}/` })).toMatchObject({ token, ca: 'saved' });
  for (const other of [`${url}/other`, url.replace('http', 'https'), 'http://127.0.0.1:1'])
    await expect(connectionOf({ url: other })).rejects.toThrow(`only for ${url}`);
  vi.stubEnv('DECK_TOKEN', 'deck_other');
  expect(await connectionOf({})).toMatchObject({ token: 'deck_other' });
  expect((await connectionOf({ url: `${url}/other` })).ca).toBeUndefined();
});

test.each(['DECK_URL', 'DECK_TOKEN', 'DECK_TOKEN_FILE'])(
  'an empty %s does not fall back to the saved login',
  async (name) => {
    await saveLogin({ url, token });
    vi.stubEnv(name, '');
    await expect(connectionOf({})).rejects.toThrow(name);
  },
);

test('a damaged file is reported only when it is needed, and a login replaces it', async () => {
  await saveLogin({ url, token });
  writeFileSync(loginFile(), token);
  await expect(connectionOf({})).rejects.toThrow(`${loginFile()}: the saved login is damaged`);
  const flags = { url, 'token-file': path.join(dir, 'token') };
  writeFileSync(flags['token-file'], token);
  expect(await connectionOf(flags)).toMatchObject({ token });
  await logIn('', flags);
  expect(await connectionOf({})).toMatchObject({ token });
});
