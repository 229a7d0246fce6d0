// @needs hosts=0
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readlinkSync, statSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { toAppError } from '@/lib/core/errors/errors';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { db } from './client';
import { PrismaClient } from './generated/client';
import { oneWriter } from './one-writer';

let dir: string;
let file: string;

// These tests are about SQLite's locks and files.
withDatabase({ sqliteOnly: true });
beforeAll(async () => {
  dir = process.env.DECK_DATA as string;
  file = path.join(dir, 'deck.db');
});

const put = (key: string, client = db()) => client.setting.create({ data: { key, value: 1 } });
const exists = async (key: string) => (await db().setting.findUnique({ where: { key } })) !== null;

/** Node arguments that run statements on the same file in another process. */
const elsewhere = (code: string) => [
  '-e',
  `const db = new (require('libsql'))(${JSON.stringify(file)}); ${code}`,
];

/** Holds the write lock in another process. Returns a function that stops that process. */
async function foreignLock(): Promise<() => Promise<unknown>> {
  const holder = spawn(
    process.execPath,
    elsewhere(`db.exec('BEGIN IMMEDIATE'); console.log('held'); process.stdin.resume()`),
    { stdio: ['pipe', 'pipe', 'inherit'] },
  );
  await once(holder.stdout, 'data');
  return () => {
    holder.stdin.end();
    return once(holder, 'exit');
  };
}

/** Reads the file as another process would, which is the state that survives a kill. */
const onDisk = (keys: string) =>
  JSON.parse(
    execFileSync(
      process.execPath,
      elsewhere(
        `console.log(JSON.stringify(db.prepare("SELECT key FROM Setting WHERE key GLOB '${keys}' ORDER BY key").all().map(({ key }) => key)))`,
      ),
      { encoding: 'utf8' },
    ),
  );

/** Starts a transaction that writes `key` and stays open. Returns a function that rolls it back. */
async function openTransaction(key: string): Promise<() => Promise<void>> {
  let end = () => {};
  let transaction: Promise<unknown> | undefined;
  await new Promise<void>((opened) => {
    transaction = db().$transaction(async (tx) => {
      await tx.setting.create({ data: { key, value: 1 } });
      opened();
      await new Promise<void>((resolve) => {
        end = resolve;
      });
      throw new Error('rolled back on purpose');
    });
  });
  return async () => {
    end();
    await expect(transaction).rejects.toThrow('on purpose');
  };
}

test('no acknowledged write is lost while an interactive transaction rolls back, in 40 rounds', async () => {
  const lost: string[] = [];
  for (let round = 0; round < 40; round++) {
    const rollBack = await openTransaction(`in-${round}`);
    await Promise.all([put(`out-${round}`), rollBack()]);
    if (!(await exists(`out-${round}`))) lost.push(`out-${round}`);
    expect(await exists(`in-${round}`)).toBe(false);
  }
  expect(lost).toEqual([]);
});

test('a failing array transaction rolls back fully without losing a concurrent write, in 30 rounds', async () => {
  for (let round = 0; round < 30; round++) {
    const twice = db().$transaction([put(`a-${round}`), put(`a-${round}`)]);
    await Promise.all([put(`b-${round}`), expect(twice).rejects.toThrow()]);
    expect([await exists(`a-${round}`), await exists(`b-${round}`)]).toEqual([false, true]);
  }
});

test('a read completes while a transaction is open', async () => {
  const rollBack = await openTransaction('unseen');
  expect(await exists('unseen')).toBe(false);
  await rollBack();
});

test('a failed commit does not block the next write', async () => {
  const orphan = db().$transaction(async (tx) => {
    await tx.$executeRawUnsafe('PRAGMA defer_foreign_keys=ON');
    await tx.clusterHost.create({ data: { clusterId: 'none', hostId: 'none', position: 0 } });
  });
  await expect(orphan).rejects.toThrow('FOREIGN KEY');
  await put('after-failed-end');
  expect(onDisk('after-failed-end')).toEqual(['after-failed-end']);
});

test('using the outer client inside a transaction throws instead of deadlocking', async () => {
  await expect(db().$transaction(() => put('past'))).rejects.toThrow('use its own client');
});

test('transactions do not leak file descriptors', async () => {
  const open = () =>
    readdirSync('/proc/self/fd').filter((fd) => {
      try {
        return readlinkSync(`/proc/self/fd/${fd}`).startsWith(file);
      } catch {
        return false;
      }
    }).length;
  const before = open();
  for (let i = 0; i < 50; i++) await db().$transaction((tx) => tx.setting.count());
  expect(open()).toBe(before);
});

test('a write waits for the lock of another process', async () => {
  const release = await foreignLock();
  const waiting = put('waited');
  await release();
  await waiting;
  expect(onDisk('waited')).toEqual(['waited']);
});

test('acknowledged writes reach the disk after an earlier write failed on another process’s lock', async () => {
  const impatient = new PrismaClient({ adapter: oneWriter(file, 0) });
  const release = await foreignLock();
  for (const refused of [put('refused', impatient), impatient.$transaction((tx) => tx.setting.count())])
    expect(await refused.catch(toAppError)).toMatchObject({ code: 'DATABASE-BUSY' });
  await release();
  await put('later-plain', impatient);
  await impatient.$transaction((tx) => tx.setting.create({ data: { key: 'later-tx', value: 1 } }));
  expect(onDisk('later-*')).toEqual(['later-plain', 'later-tx']);
  await impatient.$disconnect();
});

test('the database uses write-ahead logging and foreign keys, and only its owner can access the files', async () => {
  expect(await db().$queryRawUnsafe('PRAGMA journal_mode')).toEqual([{ journal_mode: 'wal' }]);
  expect(
    Number(Object.values((await db().$queryRawUnsafe<object[]>('PRAGMA foreign_keys'))[0] ?? {})[0]),
  ).toBe(1);
  for (const suffix of ['', '-wal', '-shm']) expect(statSync(file + suffix).mode & 0o777).toBe(0o600);
});

test('a repeated read sees later writes, also after a failed read, and lets the WAL be emptied', async () => {
  const parse = (text: string) => db().$queryRaw`SELECT json(${text}) AS parsed FROM Setting`;
  await put('before');
  expect(await exists('after')).toBe(false);
  await parse('1');
  await expect(parse('{')).rejects.toThrow('malformed JSON');
  await put('after');
  expect(await exists('after')).toBe(true);
  expect(await parse('2')).toContainEqual({ parsed: '2' });
  execFileSync(process.execPath, elsewhere(`db.exec('PRAGMA wal_checkpoint(TRUNCATE)')`));
  expect(statSync(`${file}-wal`).size).toBe(0);
});
