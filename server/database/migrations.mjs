// The migrator of both databases. A migration is a folder in `prisma` with one file of plain SQL.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { refusal } from './refusal.mjs';

/** @typedef {{ name: string, sql: string }} Migration */

/**
 * A database as the migrator sees it.
 * @typedef {object} Target
 * @property {string} label its file or address, for messages
 * @property {string} restoreCommand the command that replaces it with a backup
 * @property {string[]} applied the names of the migrations that it has
 * @property {(migration: Migration) => unknown} execute
 * @property {(migration: Migration) => unknown} record
 */

/**
 * Returns the migrations in a directory, in their order.
 * @param {string} directory
 * @returns {Migration[]}
 */
export const migrationsIn = (directory) =>
  readdirSync(/* turbopackIgnore: true */ directory)
    .filter((name) => /^\d/.test(name))
    .sort()
    .map((name) => ({
      name,
      sql: readFileSync(path.join(/* turbopackIgnore: true */ directory, name, 'migration.sql'), 'utf8'),
    }));

/**
 * Returns the `known` migrations that a database lacks. Throws if a newer Deck has migrated it.
 * @param {Pick<Target, 'label' | 'restoreCommand' | 'applied'>} target
 * @param {Migration[]} known
 */
export function findPending({ label, restoreCommand, applied }, known) {
  const newer = applied.find((name) => !known.some((each) => each.name === name));
  if (newer)
    throw refusal(
      `the database ${label} was made by a newer Deck (${newer}). Start that version, or restore the before-migration backup with \`${restoreCommand}\`.`,
      `数据库 ${label} 由更新版本的 Deck 创建（${newer}）。请启动该版本，或用 \`${restoreCommand}\` 恢复 before-migration 备份。`,
    );
  return known.filter(({ name }) => !applied.includes(name));
}

/**
 * Applies and records what is pending, inside the caller's transaction. Returns the names.
 * @param {Target} target
 * @param {Migration[]} known
 */
export async function applyMigrations(target, known) {
  const pending = findPending(target, known);
  for (const migration of pending) {
    await target.execute(migration);
    await target.record(migration);
  }
  return pending.map(({ name }) => name);
}
