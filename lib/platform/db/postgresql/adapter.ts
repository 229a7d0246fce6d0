import 'server-only';
import type { SqlDriverAdapter, SqlQuery, Transaction } from '@prisma/driver-adapter-utils';
import { currentLease } from '@/lib/core/access/lease';
import { databaseProblem, databaseUnreachable } from '@/lib/core/errors/errors';
import { WRITE_LOCK } from '@/server/database/postgresql.mjs';
import type { Connections } from '../changes/writes';
import { ANNOUNCE_WRITE, OUTSIDE_VERSION } from './outside-writes';
import { pooledClientClass, READ_ONLY } from './pooled-client';

const READERS = 6;
const QUERY_MS = 30_000;
/** A paused or disconnected Deck must lose the write lock before its lease expires. */
const IDLE_IN_TRANSACTION_MS = 15_000;

const plain = (sql: string): SqlQuery => ({ sql, args: [], argTypes: [] });
const isRead = ({ sql }: SqlQuery): boolean => /^\s*SELECT\b/i.test(sql);

/** Makes a query behave as in SQLite, whose LIKE ignores case. PostgreSQL cannot store NUL, which logs sometimes contain. */
const portable = (query: SqlQuery): SqlQuery => ({
  ...query,
  sql: query.sql.replaceAll(' LIKE ', ' ILIKE '),
  args: query.args.map((arg) => (typeof arg === 'string' ? arg.replaceAll('\0', '\uFFFD') : arg)),
});

/** SQLSTATE classes for a lost connection, a shutdown and a server that has become read-only. */
const OUTAGE_STATES = /^(08|57P0|25P03|25006|53300)/;

/** Only errors with an SQLSTATE come from a working server. */
function rethrow(error: unknown): never {
  const { kind, originalCode } = (error as { cause?: { kind?: string; originalCode?: string } }).cause ?? {};
  const isOutage = originalCode ? OUTAGE_STATES.test(originalCode) : kind !== 'UnsupportedNativeDataType';
  if (!isOutage) throw error;
  throw Object.assign(new Error(databaseProblem(error).text.en, { cause: error }), {
    code: databaseUnreachable.code,
  });
}

/** Looks inside an error that `rethrow` has wrapped. */
const isReadOnly = (error: unknown): boolean =>
  (error as { cause?: { cause?: { originalCode?: string } } }).cause?.cause?.originalCode === READ_ONLY;

/** PostgreSQL answers COMMIT after a failed statement with a silent rollback. This makes it an error. */
function guard(tx: Transaction): Transaction {
  let failure: unknown;
  const run =
    <T>(send: (query: SqlQuery) => Promise<T>) =>
    async (query: SqlQuery): Promise<T> => {
      if (failure && query.sql === 'COMMIT') {
        await send(plain('ROLLBACK')).catch(rethrow);
        throw failure;
      }
      if (query.sql.startsWith('ROLLBACK')) failure = undefined;
      return send(portable(query))
        .catch(rethrow)
        .catch((error: unknown) => {
          failure ??= error;
          throw error;
        });
    };
  return Object.assign(tx, { queryRaw: run(tx.queryRaw.bind(tx)), executeRaw: run(tx.executeRaw.bind(tx)) });
}

async function abandon(tx: Transaction): Promise<void> {
  await tx.executeRaw(plain('ROLLBACK')).catch(() => {});
  await tx.rollback();
}

/** Takes the write lock, then checks the lease. A takeover needs the same lock, so no write of an earlier active Deck can follow it. */
async function begin(start: () => Promise<Transaction>, waitMs: number): Promise<Transaction> {
  const tx = guard(await start().catch(rethrow));
  try {
    // The DELETE changes nothing, but fails on a read-only server while the transaction can still be repeated.
    await tx.executeRaw(
      plain(`SET TRANSACTION ISOLATION LEVEL READ COMMITTED; SET LOCAL lock_timeout = ${waitMs};
        SET LOCAL idle_in_transaction_session_timeout = ${IDLE_IN_TRANSACTION_MS}; SELECT pg_advisory_xact_lock(${WRITE_LOCK});
        DELETE FROM _deck_lease WHERE false`),
    );
    const lease = currentLease();
    if (!lease) await tx.executeRaw(plain(ANNOUNCE_WRITE));
    else if ((await tx.executeRaw(plain(`SELECT FROM _deck_lease WHERE epoch = ${lease.epoch}`))) === 0)
      throw new Error(
        'This Deck server can no longer write to the shared database, because another Deck is active now and has taken over.',
      );
    return tx;
  } catch (error) {
    await abandon(tx);
    throw error;
  }
}

/** Provides one write connection and several read connections, so that the code can rely on a single writer with both databases (ADR 002). */
export function postgresqlAdapter(url: string, waitMs: number): Connections {
  let version: (() => Promise<unknown>) | undefined;
  const connect = async (): Promise<SqlDriverAdapter> => {
    const { PrismaPg } = await import('@prisma/adapter-pg');
    const config = {
      Client: pooledClientClass(url, QUERY_MS),
      idleTimeoutMillis: 60_000,
      allowExitOnIdle: true,
      connectionTimeoutMillis: waitMs,
    };
    const reader = await new PrismaPg({ ...config, max: READERS }).connect();
    const writer = await new PrismaPg({ ...config, max: 1 }).connect();
    const { rows } = await reader.queryRaw(plain('SELECT current_schema()::text')).catch(rethrow);
    version = async () => (await reader.queryRaw(plain(OUTSIDE_VERSION))).rows[0]?.[0];
    const start = () => begin(() => writer.startTransaction(), waitMs);
    // The second attempt gets a new connection, to the server that is the primary now.
    const startTransaction = () =>
      start().catch((error: unknown) => (isReadOnly(error) ? start() : Promise.reject(error)));
    const write = async <T>(work: (tx: Transaction) => Promise<T>): Promise<T> => {
      const tx = await startTransaction();
      try {
        const result = await work(tx);
        await tx.executeRaw(plain('COMMIT'));
        await tx.commit();
        return result;
      } catch (error) {
        await abandon(tx);
        throw error;
      }
    };
    return {
      provider: 'postgres',
      adapterName: 'one-writer',
      startTransaction,
      queryRaw: (query) =>
        isRead(query) ? reader.queryRaw(portable(query)).catch(rethrow) : write((tx) => tx.queryRaw(query)),
      executeRaw: (query) => write((tx) => tx.executeRaw(query)),
      executeScript: async (sql) => void (await write((tx) => tx.executeRaw(plain(sql)))),
      getConnectionInfo: () => ({ schemaName: String(rows[0]?.[0]), supportsRelationJoins: false }),
      dispose: async () => void (await Promise.all([reader.dispose(), writer.dispose()])),
    };
  };
  return {
    provider: 'postgres',
    adapterName: 'one-writer',
    connect,
    outsideVersion: async () => version?.(),
  };
}
