// Applies the migrations in prisma/migrations. They are recorded exactly as Prisma records them, because older
// versions of Deck read that table too.
import { createHash, randomUUID } from 'node:crypto';
import { asFault } from '../fault.mjs';
import { applyMigrations } from './migrations.mjs';

/** @typedef {import('libsql').Database} Database */

const HISTORY = `CREATE TABLE IF NOT EXISTS "_prisma_migrations" (
    "id"                    TEXT PRIMARY KEY NOT NULL,
    "checksum"              TEXT NOT NULL,
    "finished_at"           DATETIME,
    "migration_name"        TEXT NOT NULL,
    "logs"                  TEXT,
    "rolled_back_at"        DATETIME,
    "started_at"            DATETIME NOT NULL DEFAULT current_timestamp,
    "applied_steps_count"   INTEGER UNSIGNED NOT NULL DEFAULT 0
)`;
const RECORD = `INSERT INTO _prisma_migrations
  (id, checksum, migration_name, started_at, finished_at, applied_steps_count) VALUES (?, ?, ?, ?, ?, 1)`;

export const RESTORE_COMMAND = 'deck restore';

const now = () => new Date().toISOString().replace('Z', '+00:00');

/**
 * Returns the migrations that were started and not rolled back. Older versions could leave one unfinished.
 * @param {Database} database
 */
export const readHistory = (database) =>
  /** @type {{ name: string, finishedAt: string | number | null }[]} */ (
    database
      .prepare(`SELECT migration_name AS name, finished_at AS finishedAt FROM _prisma_migrations
        WHERE rolled_back_at IS NULL`)
      .all()
  );

/**
 * Returns, by table, how many references lead to a missing row.
 * @param {Database} database
 */
function countOrphans(database) {
  const rows = /** @type {{ name: string, count: number }[]} */ (
    database
      .prepare('SELECT "table" AS name, count(*) AS count FROM pragma_foreign_key_check GROUP BY 1')
      .all()
  );
  return new Map(rows.map(({ name, count }) => [name, count]));
}

/**
 * @param {Database} database
 * @param {string} label
 * @returns {import('./migrations.mjs').Target}
 */
function targetOf(database, label) {
  let startedAt = now();
  return {
    label,
    restoreCommand: RESTORE_COMMAND,
    applied: readHistory(database).map(({ name }) => name),
    execute({ name, sql }) {
      startedAt = now();
      try {
        database.exec(sql);
      } catch (cause) {
        throw new Error(`${name}: ${asFault(cause).message}`, { cause });
      }
    },
    record({ name, sql }) {
      const checksum = createHash('sha256').update(sql).digest('hex');
      database.prepare(RECORD).run([randomUUID(), checksum, name, startedAt, now()]);
    },
  };
}

/**
 * Applies what is pending in one transaction, and returns the names. Foreign keys stay off on this connection.
 * @param {Database} database
 * @param {string} label the database's file, for messages
 * @param {import('./migrations.mjs').Migration[]} known
 */
export async function migrateSqlite(database, label, known) {
  // With foreign keys on, rebuilding a table deletes the rows that refer to it. Inside a transaction, SQLite ignores
  // this pragma, so a migration can neither turn them off nor on again.
  database.exec('PRAGMA foreign_keys=OFF; BEGIN IMMEDIATE');
  try {
    database.exec(HISTORY);
    // Orphans that were there before must not block an upgrade.
    const before = countOrphans(database);
    const applied = await applyMigrations(targetOf(database, label), known);
    for (const [table, count] of countOrphans(database))
      if (count > (before.get(table) ?? 0)) throw new Error(`rows of ${table} would refer to missing rows`);
    database.exec('COMMIT');
    return applied;
  } finally {
    // On a full disk, SQLite may have rolled back already.
    if (database.inTransaction) database.exec('ROLLBACK');
  }
}
