import 'server-only';
import { AsyncLocalStorage } from 'node:async_hooks';
import { chmodSync, existsSync } from 'node:fs';
import { dataPath } from '@/lib/env';
import { singleton } from '@/lib/singleton';
import { postgresqlUrl } from '@/prisma/engine/postgresql.mjs';
import { PrismaClient } from './generated/client';
import { getPrismaClientClass } from './generated/internal/class-postgresql';
import { oneWriter } from './one-writer';
import { postgresqlAdapter } from './postgresql/adapter';
import { defaultOrder } from './postgresql/default-order';
import { sealing } from './sealing';

/** The client inside a transaction: await nothing but queries there. */
export type Tx = Parameters<Parameters<PrismaClient['$transaction']>[0]>[0];

/** How long a change waits for a lock of another process, and a transaction for those before it and for a slow disk. */
const waitMs = { lock: 15_000, transaction: 20_000 };

/** SQLite gives the files beside the database the mode of the database; a backup that was put back may have wider ones. */
function keepFromOthers(file: string): void {
  for (const suffix of ['', '-wal', '-shm']) {
    if (existsSync(file + suffix)) chmodSync(file + suffix, 0o600);
  }
}

/** Makes a client's interactive transactions known to everything that their callbacks call; returns the function that says whether one is running. */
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

function connect(): PrismaClient {
  const transactionOptions = { maxWait: waitMs.transaction, timeout: waitMs.transaction };
  const url = postgresqlUrl();
  if (url) {
    const PostgresqlClient = getPrismaClientClass() as unknown as typeof PrismaClient;
    const client = new PostgresqlClient({ adapter: postgresqlAdapter(url, waitMs.lock), transactionOptions });
    return client.$extends(defaultOrder) as unknown as PrismaClient;
  }
  const file = dataPath('deck.db');
  keepFromOthers(file);
  return new PrismaClient({ adapter: oneWriter(file, waitMs.lock), transactionOptions });
}

function open() {
  // Sealing changes no type.
  const client = connect().$extends(sealing) as unknown as PrismaClient;
  return { client, isInside: watchTransactions(client) };
}

/** Returns the one database client of this process; throws inside a transaction, where a write past the transaction's own client would wait for its end (ADR 022). */
export function db(): PrismaClient {
  const { client, isInside } = singleton('db', open);
  if (isInside()) throw new Error('Inside a transaction, use its own client.');
  return client;
}

/** Returns the provider's name, for libraries that need it. */
export const databaseProvider = (): 'postgresql' | 'sqlite' => (postgresqlUrl() ? 'postgresql' : 'sqlite');
