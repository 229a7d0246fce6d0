// Opens a released data directory with today's code: on SQLite, or on PostgreSQL with DECK_TEST_DATABASE=postgresql.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { Socket } from 'node:net';
import path from 'node:path';
import { afterAll, afterEach, beforeAll, expect, vi } from 'vitest';
import { migrateStored } from '@/lib/data-migrations/migrate';
import * as handEdits from '@/lib/operations/review/hand-edits';
import { refuseOtherKey } from '@/lib/platform/db/check-key';
import { db } from '@/lib/platform/db/client';
import { copyToPostgresql } from '@/lib/platform/db/copy-to-postgresql';
import { rotateKey } from '@/lib/platform/db/rotate-key';
import { sealStored } from '@/lib/platform/db/seal-stored';
import { parsePlan, planSteps } from '@/lib/runs/plan-schema';
import { bindStep } from '@/lib/runs/registry';
import { type Postgresql, startPostgresql } from '@/lib/testing/postgresql';
import { migrateDirectory, openDeck, stopDeck } from '@/lib/testing/released-access';
import { usesPostgresql } from '@/lib/testing/test-database';
import { writeBackup } from '@/server/database/backup.mjs';
import { query, unpackRelease } from './fixtures.ts';

/** Returns a function that unpacks, migrates and opens a fixture. It starts neither the engine nor any job. */
export function releaseOpener(): (commit: string, dir: string) => Promise<void> {
  let server: Postgresql | undefined;
  beforeAll(async () => {
    if (usesPostgresql()) server = await startPostgresql();
  });
  afterAll(async () => {
    await stopDeck();
    await server?.remove();
  });
  return async (commit, dir) => {
    await openDeck(unpackRelease(commit, dir), await server?.newDatabase());
    if (server) await copyToPostgresql(dir, { root: '.' });
    else migrateDirectory(dir);
    await refuseOtherKey();
    await sealStored();
    await migrateStored();
  };
}

/** Fails a test that connects to a fixture's addresses, which may belong to real machines on this network. */
export function blockFixtureHosts(): void {
  const blockedHosts: string[] = [];
  beforeAll(() => {
    // A review reads the config files of the nodes that the run starts.
    vi.spyOn(handEdits, 'handEditsOf').mockResolvedValue([]);
    const { connect } = Socket.prototype;
    vi.spyOn(Socket.prototype, 'connect').mockImplementation(function (this: Socket, ...args: unknown[]) {
      const [first, second] = args.flat();
      const host = String((first as { host?: string }).host ?? second);
      if (!host.startsWith('10.0.0.')) return Reflect.apply(connect, this, args);
      blockedHosts.push(host);
      throw new Error(`${host} is a host of the fixture`);
    });
  });
  afterEach(() => expect(blockedHosts.splice(0), 'connections to the hosts').toEqual([]));
}

/** Counts the rows of each table in an unmigrated data directory, and in the open database. */
export async function rowCounts(original: string): Promise<{ name: string; before: number; now: number }[]> {
  const tables = "SELECT name FROM sqlite_master WHERE type = 'table' AND name GLOB '[A-Z]*'";
  const counts = [];
  for (const { name } of query<{ name: string }>(original, tables)) {
    const count = `SELECT count(*) AS n FROM "${name}"`;
    const [now] = await db().$queryRawUnsafe<{ n: bigint }[]>(count);
    counts.push({ name, before: Number(query(original, count)[0]?.n), now: Number(now?.n) });
  }
  return counts;
}

export async function expectNoRowLost(commit: string, dir: string): Promise<void> {
  for (const { name, before, now } of await rowCounts(unpackRelease(commit, `${dir}-original`)))
    expect(now, name).toBeGreaterThanOrEqual(before);
  expect(query(dir, 'PRAGMA foreign_key_check')).toEqual([]);
}

export async function expectEveryStepToLoad(): Promise<void> {
  for (const { plan } of await db().run.findMany())
    for (const step of planSteps(parsePlan(plan)))
      expect(() => bindStep(step).describe(), step.key).not.toThrow();
}

/** Backs Deck up, and returns the bytes of its database as text. For PostgreSQL, they come from the backup. */
export async function storedText(dir: string): Promise<string> {
  await writeBackup(dir, `${dir}/all.zip`);
  // Reading the file in this process would release SQLite's locks on it.
  const stored = usesPostgresql()
    ? execFileSync('unzip', ['-p', `${dir}/all.zip`, 'deck.db'], { maxBuffer: 1e8 })
    : execFileSync('cat', [`${dir}/deck.db`], { maxBuffer: 1e8 });
  return stored.toString('latin1');
}

/** Stops Deck, rotates its key and opens it with the new one. */
export async function reopenWithNewKey(dir: string): Promise<void> {
  const key = readFileSync(path.join(dir, 'key'), 'utf8');
  await openDeck(dir, process.env.DECK_DATABASE_URL);
  expect(await rotateKey(dir)).toMatchObject({ unreadable: [] });
  expect(readFileSync(path.join(dir, 'key'), 'utf8')).not.toBe(key);
  await refuseOtherKey();
}
