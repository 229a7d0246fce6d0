// @needs hosts=0 postgresql
import { spawnSync } from 'node:child_process';
import { cpSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from 'vitest';
import { auditPage } from '@/lib/audit-search/entries';
import { getRevision } from '@/lib/cluster/revisions/history';
import { setLease } from '@/lib/core/access/lease';
import { toAppError } from '@/lib/core/errors/errors';
import { publicError } from '@/lib/core/http/http';
import { countTry } from '@/lib/identity/auth/throttle';
import { deleteCredential } from '@/lib/inventory/hosts/credentials';
import { AuditFilter } from '@/lib/platform/audit/queries';
import { writeAudit } from '@/lib/platform/audit/write';
import { readLog } from '@/lib/runs/log-reader';
import { newDataDir } from '@/lib/testing/empty-database';
import { POSTGRESQL_PASSWORD, type Postgresql, startPostgresql } from '@/lib/testing/postgresql';
import { newCluster } from '@/lib/testing/runs/database';
import { dirForTest } from '@/lib/testing/temp-dir';
import { connect, WRITE_LOCK } from '@/server/database/postgresql.mjs';
import { migrate, pendingMigrations } from '@/server/database/postgresql-migrate.mjs';
import { db } from '../client';
import { LeaseStore } from './lease-store';

let server: Postgresql;
let url: string;
const [a, b] = ['a', 'b'].map((name) => ({ name, url: `http://${name}` }));
const storeOf = (of = url) => {
  const store = new LeaseStore('.', of);
  onTestFinished(() => store.close());
  return store;
};
const set = (key: string, value: unknown, client = db()) =>
  client.setting.upsert({ where: { key }, create: { key, value }, update: { value } });
const get = async (key: string, client = db()) =>
  (await client.setting.findUnique({ where: { key } }))?.value;

beforeAll(async () => {
  server = await startPostgresql();
  url = await server.newDatabase();
  Object.assign(process.env, { DECK_DATABASE_URL: url, DECK_DATA: newDataDir() });
  const stores = [new LeaseStore('.'), new LeaseStore('.')];
  // Two Decks may meet an empty database at the same moment.
  await Promise.all(stores.map((store) => store.read().finally(() => store.close())));
});
afterEach(() => setLease(undefined));
afterAll(async () => {
  await db().$disconnect();
  await server.remove();
  rmSync(process.env.DECK_DATA, { recursive: true });
});

test('schema.prisma matches the PostgreSQL migrations', async () => {
  const env = { ...process.env, DECK_DATABASE_URL: await server.newDatabase() };
  const result = spawnSync(process.execPath, ['scripts/schema-diff-postgresql.mjs'], {
    encoding: 'utf8',
    env,
  });
  expect(result.stderr + result.stdout).toBe('');
  expect(result.status).toBe(0);
});

test('a database of the first release on PostgreSQL is backed up and migrated with its rows', async () => {
  const old = newDataDir();
  const first = 'prisma/postgresql/0034_audit_by_object';
  cpSync(first, `${old}/${first}`, { recursive: true });
  const address = await server.newDatabase();
  const client = await connect(address);
  onTestFinished(async () => {
    await client.end();
    rmSync(old, { recursive: true });
  });
  await migrate(client, address, old);
  await client.query(`INSERT INTO "Setting" VALUES ('kept', '7', now())`);
  process.env.DECK_DATABASE_URL = address;
  await storeOf(address)
    .migrate(old)
    .finally(() => Object.assign(process.env, { DECK_DATABASE_URL: url }));
  expect(readdirSync(`${old}/backups`)).toEqual([expect.stringContaining('before-migration')]);
  expect((await client.query('SELECT value FROM "Setting"')).rows).toEqual([{ value: 7 }]);
  expect(await pendingMigrations(client, address, '.')).toEqual([]);
});

test('a number that does not fit an integer column is not found or invalid, and never an unexpected error', async () => {
  const clusterId = await newCluster();
  const codeOf = (work: Promise<unknown>) => work.then(String, (error) => publicError(error).code);
  for (const number of [2 ** 31, Number.MAX_SAFE_INTEGER]) {
    expect.soft(await codeOf(getRevision(clusterId, number))).toBe('NOT-FOUND');
    expect.soft(await codeOf(db().cluster.findFirst({ where: { revision: number } }))).toBe('INVALID');
    expect.soft(await readLog('run', { after: number }).catch(String)).toEqual([]);
    expect.soft(AuditFilter.safeParse({ before: String(number) }).success).toBe(false);
  }
  await db().cluster.delete({ where: { id: clusterId } });
});

test('concurrent read-modify-write transactions lose no updates', async () => {
  await set('count', 0);
  const increment = () => db().$transaction(async (tx) => set('count', (await get('count', tx)) + 1, tx));
  await Promise.all(Array.from({ length: 30 }, increment));
  expect(await get('count')).toBe(30);
});

test('a write waits for the transaction of another process, and a read does not', async () => {
  await set('shared', 1);
  const other = await connect(url);
  onTestFinished(() => other.end());
  await other.query(
    `BEGIN; SELECT pg_advisory_xact_lock(${WRITE_LOCK}); UPDATE "Setting" SET value = '10' WHERE key = 'shared'`,
  );
  const write = db().$transaction(async (tx) => set('shared', (await get('shared', tx)) + 1, tx));
  await expect
    .poll(async () => (await other.query('SELECT FROM pg_locks WHERE NOT granted')).rowCount)
    .toBe(1);
  expect(await get('shared')).toBe(1);
  await other.query('COMMIT');
  await write;
  expect(await get('shared')).toBe(11);
});

test('under concurrency, only one run per cluster is stored and only five sign-in attempts are allowed', async () => {
  const data = { clusterId: await newCluster(), kind: 'stop', plan: {}, requestedBy: 'anna' };
  const passed = async (work: () => Promise<unknown>) =>
    (await Promise.allSettled(Array.from({ length: 20 }, work))).filter(
      ({ status }) => status === 'fulfilled',
    );
  expect(await passed(async () => db().run.create({ data }))).toHaveLength(1);
  expect(await passed(() => countTry(['user:anna']))).toHaveLength(5);
});

test('a transaction that swallowed a failed statement fails instead of losing its writes silently', async () => {
  await set('taken', 1);
  const work = db().$transaction(async (tx) => {
    await set('before', 1, tx);
    await tx.setting.create({ data: { key: 'taken', value: 2 } }).catch(() => {});
  });
  await expect(work).rejects.toThrow();
  expect(await get('before')).toBeUndefined();
});

test('text, JSON and times behave as in SQLite', async () => {
  const value = { zebra: 1, a: { 行情: 'x\0y', b: '\ud800' } };
  const { updatedAt } = await set('json', value);
  expect(JSON.stringify(await get('json'))).toBe(JSON.stringify(value));
  expect(Math.abs(updatedAt.getTime() - Date.now())).toBeLessThan(3_600_000);
  await writeAudit(db(), { userName: 'Anna\0' }, { action: 'deck.restore' });
  expect((await auditPage({ text: 'aNNa' })).rows).toMatchObject([{ userName: 'Anna\uFFFD' }]);
});

test('an error lists hosts in the order in which they were added, even after one has changed', async () => {
  const { id } = await db().credential.create({ data: { name: 'root', username: 'root', kind: 'password' } });
  for (const at of [1, 2])
    await db().host.create({
      data: { name: `h${at}`, address: `127.0.0.${at}`, credentialId: id, createdAt: new Date(at) },
    });
  await db().host.updateMany({ where: { name: 'h1' }, data: { port: 2222 } });
  await expect(deleteCredential(id, { userId: 'u1', userName: 'anna' })).rejects.toMatchObject({
    text: { en: expect.stringContaining('h1, h2') },
  });
});

test('only one Deck holds the lease, and writes from the previous holder are rejected', async () => {
  const stores = [storeOf(), storeOf()];
  const won = (await Promise.all(stores.map((store) => store.acquire(a, 600_000)))).filter(Boolean);
  expect(won).toHaveLength(1);
  const [old] = won;
  const [store] = stores;
  setLease(old);
  await set('owner', 'a');
  expect(await store.acquire(b, 600_000)).toBeUndefined();
  expect(await store.extend(old, 0)).toBe(true);
  // A write that has passed its check finishes before the takeover.
  await db().$transaction(async () => expect(await store.acquire(b, 0)).toBeUndefined());
  expect((await store.acquire(b, 0)).epoch).toBeGreaterThan(old.epoch);
  expect(await store.extend(old, 600_000)).toBe(false);
  await expect(set('owner', 'late')).rejects.toThrow('another Deck is active');
  await expect(db().$transaction((tx) => set('owner', 'late', tx))).rejects.toThrow('another Deck is active');
  expect(await get('owner')).toBe('a');
  expect(await store.read()).toMatchObject({ holder: b, isHeld: false });
});

test('an outage is reported as DATABASE-UNREACHABLE, and the client recovers afterwards', async () => {
  await set('outage', 1);
  await server.stop();
  for (const work of [
    () => get('outage'),
    () => set('outage', 2),
    () => db().$transaction((tx) => set('outage', 2, tx)),
  ])
    expect((await work().catch(toAppError)).code).toBe('DATABASE-UNREACHABLE');
  await server.start();
  expect(await get('outage')).toBe(1);
  await set('outage', 3);
});

test('the error for an unusable database gives the cause but never the password', async () => {
  const wrong = url.replace(encodeURIComponent(POSTGRESQL_PASSWORD), 'Wrong-secret');
  const latin = await server.newDatabase("ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0");
  const causes = [
    [wrong, 'password authentication failed'],
    [url.replace(/&sslrootcert.*/, ''), 'certificate'],
    [url.replace(/\?.*/, '?sslmode=disable'), 'pg_hba.conf'],
    [latin, 'uses the encoding LATIN1'],
  ];
  for (const [given, cause] of causes) {
    const { text } = await storeOf(given).read().catch(toAppError);
    expect(text.en).toContain(cause);
    expect(JSON.stringify(text)).not.toMatch(/secret|s3cret/);
  }
});

test('a Deck with a key in its data directory refuses an empty database and leaves it empty', async () => {
  const used = dirForTest('deck-used-');
  writeFileSync(`${used}/key`, 'key');
  const store = storeOf(await server.newDatabase());
  const refusal = { code: 'DATA-DIRECTORY', message: expect.stringContaining('is empty') };
  await expect(store.read(used)).rejects.toMatchObject(refusal);
  await expect(store.read(used)).rejects.toMatchObject(refusal);
  // A first start, and then a standby with a copy of its key.
  expect(await store.read(dirForTest('deck-new-'))).toMatchObject({ isHeld: false });
  expect(await store.read(used)).toMatchObject({ isHeld: false });
});
