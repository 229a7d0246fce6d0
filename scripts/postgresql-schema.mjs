// Derives the schema for PostgreSQL from schema.prisma, the only source.

/**
 * `json` keeps the order of keys, as SQLite does. `jsonb` would reorder the parameters of a spec.
 * @param {string} schema
 */
export const postgresqlSchema = (schema) =>
  schema
    .replace('provider = "sqlite"', 'provider = "postgresql"')
    .replace(/^ +\w+ +Json\??(?= |$)/gm, '$& @db.Json');

/**
 * Makes text sort by bytes in any database, as in SQLite, and lets a copy load the tables in any order.
 * @param {string} sql
 */
export const adjustSql = (sql) =>
  sql
    .replace(/^-- .*\n|^CREATE SCHEMA .*\n/gm, '')
    .replace(/^( +"\w+" TEXT)\b/gm, '$1 COLLATE "C"')
    .replace(/^(ALTER TABLE .* FOREIGN KEY .*);$/gm, '$1 DEFERRABLE;')
    .trimStart();
