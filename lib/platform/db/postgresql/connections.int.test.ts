// @needs hosts=0 postgresql
import { rmSync } from 'node:fs';
import pg from 'pg';
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { databaseProblem, databaseReadOnly, databaseUnreachable, toAppError } from '@/lib/core/errors/errors';
import { healthz } from '@/lib/monitoring/status/healthz';
import { newDataDir } from '@/lib/testing/empty-database';
import { freePort, type Postgresql, startPostgresql } from '@/lib/testing/postgresql';
import { newCluster } from '@/lib/testing/runs/database';
import { restart } from '@/lib/testing/runs/with-database';
import { clientConfig, postgresqlUrl, withConnection } from '@/server/database/postgresql.mjs';
import { db } from '../client';
import { insertSamples } from '../insert-samples';
import { LeaseStore } from './lease-store';

let first: Postgresql;
let second: Postgresql;
let firstUrl: string;
let secondUrl: string;
const dataDir = newDataDir();
const PLAIN = 'hostnossl all all all scram-sha-256';

const withMode = (url: string, mode: string): string => url.replace(/\?.*/, `?sslmode=${mode}`);
const hostOf = (url: string): string => new URL(url).host;
const ask = (url: string, sql: string) =>
  withConnection(url, async (client) => Object.values((await client.query(sql)).rows[0] ?? {})[0]);
const set = (value: number) =>
  db().setting.upsert({ where: { key: 'n' }, create: { key: 'n', value }, update: { value } });

/** Changes a server, and waits until a new session sees the change. */
async function configure(server: Postgresql, settings: Record<string, string>, hba?: string): Promise<void> {
  const mark = String(Math.random());
  server.configure({ ...settings, 'test.mark': mark }, hba);
  const url = withMode(server === first ? firstUrl : secondUrl, hba ? 'disable' : 'require');
  await vi.waitFor(async () => {
    const client = new pg.Client(clientConfig(url));
    await client.connect();
    const { rows } = await client.query('SHOW test.mark').finally(() => client.end());
    expect(rows[0]['test.mark']).toBe(mark);
  }, 10_000);
}
const readOnly = (server: Postgresql) => configure(server, { default_transaction_read_only: 'on' });

async function startError(url: string): Promise<string> {
  try {
    const store = new LeaseStore('.', postgresqlUrl({ DECK_DATABASE_URL: url }));
    await store.read().finally(() => store.close());
    return 'started';
  } catch (error) {
    return JSON.stringify(toAppError(error).text);
  }
}

async function useDatabase(url: string): Promise<void> {
  vi.stubEnv('DECK_DATA', dataDir);
  vi.stubEnv('DECK_DATABASE_URL', url);
  onTestFinished(async () => {
    await restart().finally(() => vi.unstubAllEnvs());
  });
  await restart();
}

beforeAll(async () => {
  first = await startPostgresql();
  second = await startPostgresql();
  firstUrl = await first.newDatabase();
  secondUrl = await second.newDatabase();
  for (const url of [firstUrl, secondUrl]) expect(await startError(url)).toBe('started');
});
afterEach(async () => {
  for (const server of [first, second]) await configure(server, {});
});
afterAll(async () => {
  for (const server of [first, second]) await server.remove();
  rmSync(dataDir, { recursive: true });
});

test('after a switchover that ends no session, writes and reads move to the server that is writable', async () => {
  const hosts = `127.0.0.1:${await freePort()},${hostOf(firstUrl)},${hostOf(secondUrl)}`;
  await useDatabase(
    `${withMode(firstUrl, 'require').replace(hostOf(firstUrl), hosts)}&target_session_attrs=read-write`,
  );
  const get = async () => (await db().setting.findUnique({ where: { key: 'n' } }))?.value;
  await readOnly(second);
  await set(1);
  expect(await Promise.all([get(), get()])).toEqual([1, 1]);
  await readOnly(first);
  await configure(second, {});
  await set(2);
  expect(await ask(secondUrl, `SELECT value FROM "Setting" WHERE key = 'n'`)).toBe(2);
  expect(await Promise.all([get(), get()])).toEqual([2, 2]);
});

test('Deck is unhealthy while it can read but not write', async () => {
  await useDatabase(firstUrl);
  await db().setting.count();
  await readOnly(first);
  expect((await healthz()).database).toBe(false);
  await configure(first, {});
  expect((await healthz()).database).toBe(true);
});

test('a standby notices that its open connection has become read-only, and errors name that cause', async () => {
  await useDatabase(firstUrl);
  await set(1);
  const store = new LeaseStore('.', firstUrl);
  onTestFinished(() => store.close());
  await store.read();
  await readOnly(first);
  for (const use of [() => store.read(), () => store.read(), () => set(2), () => set(3)]) {
    const error = await use().catch((thrown: unknown) => thrown);
    expect.soft(error).toBeInstanceOf(Error);
    expect.soft(toAppError(error).text.en).toContain('read-only');
    expect.soft(databaseProblem(error)).toBe(databaseReadOnly);
  }
  expect(databaseProblem(new Error('refused'))).toBe(databaseUnreachable);
  await configure(first, {});
  expect(await store.read()).toMatchObject({ isHeld: false });
});

test('sslmode prefer and allow use what the server accepts, and require never falls back', async () => {
  const isEncrypted = (mode: string) =>
    ask(withMode(firstUrl, mode), 'SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()');
  expect([await isEncrypted('prefer'), await isEncrypted('allow')]).toEqual([true, true]);
  for (const ssl of ['on', 'off']) {
    await configure(first, { ssl }, PLAIN);
    expect([await isEncrypted('prefer'), await isEncrypted('allow')]).toEqual([false, false]);
  }
  expect(await startError(withMode(firstUrl, 'require'))).toContain('ssl = on');
});

test('without sslmode, connections are encrypted whenever the server offers it', async () => {
  const sql = 'SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()';
  const bare = firstUrl.replace(/\?.*/, '');
  const either = 'host all all all scram-sha-256';
  await configure(first, {}, either);
  await useDatabase(bare);
  expect(await db().$queryRawUnsafe(sql)).toEqual([{ ssl: true }]);
  expect(await db().$transaction((tx) => tx.$queryRawUnsafe(sql))).toEqual([{ ssl: true }]);
  expect(await ask(bare, sql)).toBe(true);
  for (const off of ['sslmode=disable', 'ssl=false']) expect(await ask(`${bare}?${off}`, sql)).toBe(false);
  vi.stubEnv('PGSSLMODE', 'disable');
  expect(await ask(bare, sql)).toBe(false);
  vi.stubEnv('PGSSLMODE', undefined);
  // A URL that names a CA still has the certificate checked.
  const otherCa = new URL(secondUrl).searchParams.get('sslrootcert');
  expect(await startError(`${bare}?sslrootcert=${otherCa}`)).toContain('Set sslrootcert');
  await configure(first, { ssl: 'off' }, either);
  expect(await ask(bare, sql)).toBe(false);
  expect(await startError(`${bare}?ssl=true`)).toContain('ssl = on');
  vi.stubEnv('PGSSLMODE', 'verify-full');
  expect(await startError(bare)).toContain('ssl = on');
});

test('libpq’s parameters take effect, or are rejected by name', async () => {
  const { username, password, hostname, port, pathname, search } = new URL(firstUrl);
  const name = pathname.slice(1);
  const byParameters = `postgresql://${username}:${password}@/${search}&host=${hostname},${hostname}&port=1,${port}&dbname=${name}`;
  expect(await ask(`${byParameters}&channel_binding=require`, 'SELECT current_database()')).toBe(name);
  expect(clientConfig(`${firstUrl}&connect_timeout=20`).connectionTimeoutMillis).toBe(20_000);
  expect(await startError(withMode(firstUrl, 'verify-full&sslrootcert=system'))).toMatch(/self.signed/);
  for (const wrong of ['dbname=other', 'connect_timeout=5s', 'channel_binding=yes', 'sslrootcert=system'])
    expect(await startError(withMode(firstUrl, `require&${wrong}`))).toContain(wrong.split('=')[0]);
  await configure(first, {}, PLAIN);
  expect(await startError(withMode(firstUrl, 'disable&channel_binding=require'))).toContain('scram-sha-256');
});

test('the start-up error names the setting to change, and never the password', async () => {
  const login = /\/\/.*@/;
  await ask(firstUrl, "CREATE ROLE guest LOGIN PASSWORD 'Guest-s3cret'");
  const empty = await first.newDatabase();
  await ask(empty, 'REVOKE CREATE ON SCHEMA public FROM PUBLIC');
  const shared = await first.newDatabase();
  await ask(shared, 'CREATE TABLE "User" ()');
  await readOnly(second);
  const mistakes: [url: string, advice: string][] = [
    [`jdbc:${firstUrl}`, 'Remove jdbc:'],
    [`"${firstUrl}"`, 'quotation marks'],
    [firstUrl.replace(login, '//deck:12/s3cret@'), 'Percent-encode'],
    [firstUrl.replace(login, '//deck:a@b#s3cret@'), 'Percent-encode'],
    [withMode(firstUrl, 'required'), 'verify-ca'],
    [withMode(firstUrl, 'verify-ca'), 'Set sslrootcert'],
    [withMode(firstUrl, 'verify-full'), 'Set sslrootcert'],
    [`${firstUrl}.missing`, 'can read'],
    [firstUrl.replace('127.0.0.1:', 'localhost:'), 'name that the certificate lists'],
    [withMode(firstUrl, 'disable'), 'sslmode=verify-full'],
    [firstUrl.replace(hostOf(firstUrl), `127.0.0.1:${await freePort()}`), 'listen_addresses'],
    [firstUrl.replace(login, '//deck:Wrong-s3cret@'), 'Check the user and the password'],
    [firstUrl.replace(login, '//deck@'), 'Add the password'],
    [firstUrl.replace('/deck1', '/other'), 'createdb'],
    [empty.replace(login, '//guest:Guest-s3cret@'), 'OWNER TO'],
    [`${empty}&options=-csearch_path%3Dnone`, 'search_path'],
    [shared, 'database of its own'],
    [secondUrl, 'primary'],
  ];
  for (const [url, advice] of mistakes) {
    const text = await startError(url);
    expect.soft(text).toContain(advice);
    expect.soft(text).not.toContain('s3cret');
  }
});

test('a server older than PostgreSQL 10 is rejected by its version', async () => {
  const url = await first.newDatabase();
  // A function earlier on the search path than the catalogue's makes the server report an old version.
  await ask(
    url,
    `CREATE FUNCTION current_setting(text) RETURNS text LANGUAGE sql AS $$ SELECT CASE $1
      WHEN 'server_version_num' THEN '90224' WHEN 'server_version' THEN '9.2.24' ELSE 'off' END $$`,
  );
  expect(await startError(`${url}&options=-csearch_path%3Dpublic,pg_catalog`)).toMatch(
    /9\.2\.24.*PostgreSQL 10 or later/,
  );
});

test('metrics from after January 2038 can be stored and found', async () => {
  await useDatabase(firstUrl);
  const clusterId = await newCluster();
  const at = 2 ** 31 + 60;
  await db().$transaction((tx) =>
    insertSamples(tx, [{ clusterId, alias: '', resolutionS: 60, at, figures: {} }]),
  );
  expect(await db().nodeSample.count({ where: { at } })).toBe(1);
});
