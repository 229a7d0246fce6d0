// Applies the migrations in prisma/postgresql. Each has the name of the SQLite migration that leads to the same schema.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { applyMigrations, findPending, migrationsIn } from './migrations.mjs';
import { describeUrl, WRITE_LOCK } from './postgresql.mjs';
import { refusal } from './refusal.mjs';

/** Tables that only PostgreSQL needs. They are not part of backups. */
const OWN_TABLES = `
  CREATE TABLE IF NOT EXISTS _deck_migrations (name TEXT PRIMARY KEY, applied_at TIMESTAMPTZ NOT NULL DEFAULT now());
  CREATE TABLE IF NOT EXISTS _deck_tables (name TEXT PRIMARY KEY);
  CREATE TABLE IF NOT EXISTS _deck_files (
    sha256 TEXT NOT NULL, position INTEGER NOT NULL, content BYTEA NOT NULL, PRIMARY KEY (sha256, position));
  CREATE TABLE IF NOT EXISTS _deck_lease (
    single BOOLEAN PRIMARY KEY DEFAULT true CHECK (single),
    id TEXT NOT NULL DEFAULT left(md5(random()::text), 12),
    epoch BIGINT NOT NULL DEFAULT 0,
    holder TEXT,
    url TEXT,
    expires_at TIMESTAMPTZ NOT NULL DEFAULT '-infinity');
  INSERT INTO _deck_lease DEFAULT VALUES ON CONFLICT DO NOTHING`;
const TABLES = 'SELECT tablename::text AS name FROM pg_tables WHERE schemaname = current_schema()';

/** @param {string} root the checkout, or the built `dist` */
const known = (root) => migrationsIn(path.join(/* turbopackIgnore: true */ root, 'prisma/postgresql'));

/**
 * Returns the names of the applied migrations, in their order.
 * @param {import('pg').Client} client
 * @returns {Promise<string[]>}
 */
export async function appliedMigrations(client) {
  const { rows } = await client.query("SELECT to_regclass('_deck_lease') AS found");
  if (!rows[0].found) return [];
  return (await client.query('SELECT name FROM _deck_migrations')).rows.map(({ name }) => name).sort();
}

/**
 * @param {import('pg').Client} client
 * @param {string} url
 * @returns {Promise<import('./migrations.mjs').Target>}
 */
const targetOf = async (client, url) => ({
  label: describeUrl(url),
  restoreCommand: 'deck restore --force',
  applied: await appliedMigrations(client),
  execute: ({ sql }) => client.query(sql),
  record: ({ name }) => client.query('INSERT INTO _deck_migrations (name) VALUES ($1)', [name]),
});

/**
 * Returns the migrations that the database lacks. Throws if a newer Deck has migrated it.
 * @param {import('pg').Client} client
 * @param {string} url
 * @param {string} root
 */
export async function pendingMigrations(client, url, root) {
  return findPending(await targetOf(client, url), known(root));
}

/**
 * Applies what is pending, inside the caller's transaction, which holds the write lock.
 * @param {import('pg').Client} client
 * @param {string} url
 * @param {string} root
 */
export async function applyPending(client, url, root) {
  const { rows } = await client.query('SHOW server_encoding');
  if (rows[0].server_encoding !== 'UTF8')
    throw refusal(
      `the database ${describeUrl(url)} uses the encoding ${rows[0].server_encoding}. Create the database with ENCODING 'UTF8'.`,
      `数据库 ${describeUrl(url)} 的编码是 ${rows[0].server_encoding}。请使用 ENCODING 'UTF8' 创建数据库。`,
    );
  await client.query(OWN_TABLES);
  // Others may keep tables in the same schema. A restore must replace only those that the migrations created.
  const foreign = (await client.query(`${TABLES} EXCEPT SELECT name FROM _deck_tables`)).rows.map(
    ({ name }) => name,
  );
  await applyMigrations(await targetOf(client, url), known(root));
  await client.query('DELETE FROM _deck_tables');
  await client.query(`INSERT INTO _deck_tables ${TABLES} EXCEPT SELECT unnest($1::text[])`, [foreign]);
}

/**
 * Call it before creating the tables. A key in the data directory shows that this Deck has had a database, and an
 * empty one would let the first visitor become the administrator.
 * @param {string} url
 * @param {string} dataDir
 */
export function refuseEmptied(url, dataDir) {
  const key = path.join(/* turbopackIgnore: true */ dataDir, 'key');
  if (!existsSync(key)) return;
  throw refusal(
    `the key ${key} exists, but the database ${describeUrl(url)} is empty. Check DECK_DATABASE_URL, or fill the database with \`deck copy-database\` or \`deck restore\`. To start with an empty Deck, move the key elsewhere.`,
    `密钥 ${key} 存在，但数据库 ${describeUrl(url)} 为空。请检查 DECK_DATABASE_URL，或用 \`deck copy-database\`、\`deck restore\` 导入数据；如需重新开始，请移走该密钥。`,
  );
}

/**
 * Applies what is pending in one transaction.
 * @param {import('pg').Client} client
 * @param {string} url
 * @param {string} root
 */
export async function migrate(client, url, root) {
  await client.query(`BEGIN ISOLATION LEVEL READ COMMITTED; SELECT pg_advisory_xact_lock(${WRITE_LOCK})`);
  await applyPending(client, url, root);
  await client.query('COMMIT');
}
