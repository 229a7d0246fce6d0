// @needs hosts=0 postgresql
import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import { hostname } from 'node:os';
import Database from 'libsql';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { Api } from '@/lib/cli/client/api';
import { insertFirstAdministrator } from '@/lib/identity/auth/create-user';
import { ownState } from '@/lib/monitoring/status/own-state';
import { db } from '@/lib/platform/db/client';
import { LeaseStore } from '@/lib/platform/db/postgresql/lease-store';
import { builtCommand } from '@/lib/testing/built-command';
import { startPostgresql } from '@/lib/testing/postgresql';
import { restart } from '@/lib/testing/runs/with-database';
import { dirForTest } from '@/lib/testing/temp-dir';
import { migrate, prepareStart, type Settings, serverSettings, startMessage } from './start.mjs';
import { serveTls } from './tls.mjs';

type Environment = Record<string, string>;
const root = process.cwd();
const main = await builtCommand();
const newDir = (): string => dirForTest('deck-transport-');

afterEach(async () => {
  vi.useRealTimers();
  await restart();
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  Reflect.deleteProperty(globalThis, 'deckCertificate');
});

/** Does what `deck serve --host 0.0.0.0` does before it listens. */
async function start(DECK_DATA: string, env: Environment = {}): Promise<Settings> {
  const printed = vi.spyOn(console, 'error').mockImplementation(() => {});
  const given = { HOST: '0.0.0.0', DECK_DATABASE_URL: '', DECK_DATA, ...env };
  const settings = await prepareStart(root, serverSettings(given, root));
  if (!settings) throw new Error(printed.mock.calls.join());
  return settings;
}

const served = async (dir: string, env?: Environment): Promise<string> =>
  (await start(dir, env)).DECK_TLS_CERT ? 'https' : 'http';
const pemOf = ({ DECK_TLS_CERT = '' }: Settings): string => readFileSync(DECK_TLS_CERT, 'utf8');

/** Returns a data directory with a first administrator, as this version or an older one leaves it. */
async function installation(age: 'new' | 'older', DECK_DATABASE_URL = ''): Promise<string> {
  const DECK_DATA = newDir();
  migrate(root, { DECK_DATA, DECK_DATABASE_URL });
  vi.stubEnv('DECK_DATA', DECK_DATA);
  vi.stubEnv('DECK_DATABASE_URL', DECK_DATABASE_URL);
  await restart();
  if (DECK_DATABASE_URL) {
    const store = new LeaseStore(root, DECK_DATABASE_URL);
    await store.read().finally(() => store.close());
  }
  await db().$transaction((tx) => insertFirstAdministrator(tx, 'alice', 'hash'));
  if (age === 'older') await db().setting.deleteMany();
  return DECK_DATA;
}

/** Serves on loopback as the server would with these settings, and returns the port. */
async function listen(settings: Settings): Promise<number> {
  const server = http.createServer((_request, response) => response.end('{"ok":true}'));
  serveTls(server, { cert: settings.DECK_TLS_CERT ?? '', key: settings.DECK_TLS_KEY ?? '' }, settings);
  await once(server.listen(0, '127.0.47.150'), 'listening');
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

test('a new installation serves HTTPS once it is opened, and keeps its certificate', async () => {
  const dir = newDir();
  const local = await start(dir, { HOST: '127.0.0.1' });
  expect([local.DECK_URL, local.DECK_TLS_CERT]).toEqual(['http://127.0.0.1:3000', undefined]);
  const first = await start(dir);
  const pem = pemOf(first);
  const certificate = new X509Certificate(pem);
  expect(first.DECK_URL).toBe('https://0.0.0.0:3000');
  expect(statSync(first.DECK_TLS_KEY ?? '').mode & 0o777).toBe(0o600);
  expect(certificate.ca).toBe(false);
  for (const name of ['localhost', hostname()]) expect(certificate.checkHost(name), name).toBeDefined();
  for (const ip of ['127.0.0.1', '::1']) expect(certificate.checkIP(ip), ip).toBeDefined();
  expect(startMessage('1', first)).toContain(certificate.fingerprint256);
  expect(pemOf(await start(dir, { HOST: '::', DECK_URL: 'https://localhost:3000' }))).toBe(pem);

  await expect(start(dir, { DECK_URL: 'http://deck.example' })).rejects.toThrow('set DECK_TLS=off');
  const plain = await start(dir, { DECK_URL: 'http://deck.example', DECK_TLS: 'off' });
  expect(startMessage('1', plain)).toMatch(/serving on http:.*\n.*unencrypted/);
  expect(pemOf(await start(dir))).toBe(pem);
});

test('the shipped command generates a certificate, and recognises an older installation', async () => {
  // Its server is an empty file, so it ends without listening.
  const serve = (dir: string) =>
    String(execFileSync(process.execPath, [main, 'serve', '--host', '0.0.0.0', '--data', dir]));
  const older = await installation('older');
  expect(serve(newDir())).toMatch(/serving on https:.*\n.*fingerprint/);
  expect(serve(older)).toMatch(/serving on http:.*\n.*DECK_TLS=on/);
});

test('the certificate is replaced if it lacks the name in DECK_URL, is damaged or is about to expire', async () => {
  const dir = newDir();
  await start(dir);
  const env = { DECK_URL: 'https://deck.example:3000' };
  const named = await start(dir, env);
  expect(new X509Certificate(pemOf(named)).checkHost('deck.example')).toBeDefined();
  writeFileSync(named.DECK_TLS_KEY ?? '', 'half a file');
  const repaired = await start(dir, env);
  await listen(repaired);
  const end = Date.parse(new X509Certificate(pemOf(repaired)).validTo);
  vi.useFakeTimers({ toFake: ['Date'], now: end - 86_400_000 });
  expect(Date.parse(new X509Certificate(pemOf(await start(dir, env))).validTo)).toBeGreaterThan(end);
});

test('plain HTTP is redirected, unless DECK_URL may be a proxy', async () => {
  const dir = newDir();
  const cases: [Environment, number][] = [
    [{}, 307],
    [{ PORT: '443' }, 307],
    [{ DECK_TRUST_PROXY: '1' }, 307],
    [{ DECK_URL: 'https://deck.example:3000' }, 307],
    [{ DECK_URL: 'https://deck.example', DECK_TLS: 'on' }, 307],
    [{ DECK_URL: 'https://deck.example' }, 200],
    [{ DECK_URL: 'https://deck.example:3000', DECK_TRUST_PROXY: '1' }, 200],
  ];
  for (const [env, status] of cases) {
    const port = await listen(await start(dir, env));
    const response = await fetch(`http://127.0.47.150:${port}`, { redirect: 'manual' });
    expect.soft(response.status, JSON.stringify(env)).toBe(status);
  }
});

test('the deck command trusts the certificate that it is given at any address, and no other', async () => {
  const settings = await start(newDir());
  const url = new URL(`https://127.0.47.150:${await listen(settings)}/api/v1`);
  const ask = (ca?: string) =>
    new Api({ url, token: 'deck_test', source: { from: 'DECK_TOKEN' }, ca }).get('/token');
  expect(await ask(pemOf(settings))).toEqual({ ok: true });
  const problem = {
    code: 'CLIENT-CERTIFICATE',
    remedy: { en: expect.stringContaining('self-signed/cert.pem') },
  };
  for (const ca of [undefined, pemOf(await start(newDir()))])
    await expect(ask(ca)).rejects.toMatchObject({ problem });
});

test('an older installation keeps plain HTTP and says so, until it has been switched', async () => {
  const dir = await installation('older');
  expect(await served(dir, { HOST: '127.0.0.1' })).toBe('http');
  const settings = await start(dir);
  expect([settings.DECK_URL, settings.DECK_TLS_CERT]).toEqual(['http://0.0.0.0:3000', undefined]);
  for (const [env, said] of [
    [{}, 'kept'],
    [{ DECK_TLS: 'off' }, 'chosen'],
    [{ DECK_URL: 'https://deck.example' }, undefined],
    [{ HOST: '127.0.0.1' }, undefined],
  ] as const) {
    for (const [name, value] of Object.entries({ DECK_TLS: '', ...settings, ...env }))
      vi.stubEnv(name, value);
    await restart();
    expect(ownState().plainHttp).toBe(said);
  }
  expect(await served(dir, { DECK_TLS: 'on' })).toBe('https');
  expect(await served(dir)).toBe('https');
});

test.each([
  ['new', 'https'],
  ['older', 'http'],
] as const)('a copy of the %s database serves %s in another directory', async (age, transport) => {
  const source = new Database(`${await installation(age)}/deck.db`);
  const copy = newDir();
  source.exec(`VACUUM INTO '${copy}/deck.db'`);
  source.close();
  expect(await served(copy)).toBe(transport);
});

test('on PostgreSQL, a standby serves what its installation serves, also while the database is down', async () => {
  const server = await startPostgresql('127.0.0.1', { isLight: true });
  onTestFinished(() => server.remove());
  const on = (DECK_DATABASE_URL: string) => ({ DECK_DATABASE_URL });
  const recent = await server.newDatabase();
  const older = await server.newDatabase();
  const first = newDir();
  const standby = newDir();
  expect(await served(first, on(recent))).toBe('https');
  await installation('new', recent);
  const upgraded = await installation('older', older);
  await restart();
  expect([await served(newDir(), on(recent)), await served(standby, on(older))]).toEqual(['https', 'http']);
  await server.stop();
  expect([await served(first, on(recent)), await served(newDir(), on(recent))]).toEqual(['https', 'https']);
  expect([await served(standby, on(older)), await served(upgraded, on(older))]).toEqual(['http', 'http']);
});
