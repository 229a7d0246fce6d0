import 'server-only';
import { AsyncLocalStorage } from 'node:async_hooks';
import { chmodSync, existsSync } from 'node:fs';
import type { SqlDriverAdapterFactory } from '@prisma/driver-adapter-utils';
import { dataPath } from '@/lib/core/env';
import { singleton } from '@/lib/core/singleton';
import { postgresqlUrl } from '@/server/database/postgresql.mjs';
import { Tracker, trackReads } from './changes/tracker';
import { type Connections, watchWrites } from './changes/writes';
import { PrismaClient } from './generated/client';
import { getPrismaClientClass } from './generated/internal/class-postgresql';
import { oneWriter } from './one-writer';
import { postgresqlAdapter } from './postgresql/adapter';
import { defaultOrder } from './postgresql/default-order';
import { sealing } from './sealing';

/** The client inside a transaction. Await only queries there. */
export type Tx = Parameters<Parameters<PrismaClient['$transaction']>[0]>[0];

/** How long a write waits for another process's lock, and how long a transaction waits for earlier ones and for a slow disk. */
const waitMs = { lock: 15_000, transaction: 20_000 };

/** SQLite gives its side files the database's permissions, and a restored backup may have wider ones. */
function keepFromOthers(file: string): void {
  for (const suffix of ['', '-wal', '-shm']) {
    if (existsSync(file + suffix)) chmodSync(file + suffix, 0o600);
  }
}

/**
 * Tracks a client's interactive transactions through everything that their callbacks call. Returns a function that
 * reports whether the caller is inside one.
 */
function watchTransactions(client: PrismaClient): () => boolean {
  const callback = new AsyncLocalStorage<{ running: boolean }>();
  const start = client.$transaction.bind(client) as (work: unknown, options?: object) => Promise<unknown>;
  const inside = (work: (tx: Tx) => Promise<unknown>) => async (tx: Tx) => {
    const here = { running: true };
    try {
      return await callback.run(here, () => work(tx));
    } finally {
      here.running = false;
    }
  };
  const $transaction = (work: unknown, options?: object) =>
    start(typeof work === 'function' ? inside(work as Parameters<typeof inside>[0]) : work, options);
  Object.assign(client, { $transaction });
  return () => callback.getStore()?.running === true;
}

function connections(): Connections {
  const url = postgresqlUrl();
  if (url) return postgresqlAdapter(url, waitMs.lock);
  const file = dataPath('deck.db');
  keepFromOthers(file);
  return oneWriter(file, waitMs.lock);
}

function connect(adapter: SqlDriverAdapterFactory): PrismaClient {
  const transactionOptions = { maxWait: waitMs.transaction, timeout: waitMs.transaction };
  if (adapter.provider === 'sqlite') return new PrismaClient({ adapter, transactionOptions });
  const PostgresqlClient = getPrismaClientClass() as unknown as typeof PrismaClient;
  return new PostgresqlClient({ adapter, transactionOptions }).$extends(
    defaultOrder,
  ) as unknown as PrismaClient;
}

function open() {
  const source = connections();
  const tracker: Tracker = new Tracker({
    // Prisma has no public description of the relations.
    schema: () =>
      (plain as unknown as { _engineConfig: { inlineSchema: string } })._engineConfig.inlineSchema,
    outsideVersion: () => plain.$connect().then(source.outsideVersion),
  });
  const plain: PrismaClient = connect(watchWrites(source, tracker));
  // The extensions change no types.
  const client = plain.$extends(trackReads(tracker)).$extends(sealing) as unknown as PrismaClient;
  return { client, tracker, isInside: watchTransactions(client) };
}

function opened(): ReturnType<typeof open> {
  const own = singleton('db', open);
  if (own.isInside()) throw new Error('Inside a transaction, use its own client.');
  return own;
}

/**
 * Returns this process's database client. Throws inside a transaction, where a write that bypasses the
 * transaction's client would wait for it to finish (ADR 002).
 */
export function db(): PrismaClient {
  return opened().client;
}

export const changeTracker = (): Tracker => opened().tracker;

/** Returns the provider's name, for libraries that need it. */
export const databaseProvider = (): 'postgresql' | 'sqlite' => (postgresqlUrl() ? 'postgresql' : 'sqlite');
