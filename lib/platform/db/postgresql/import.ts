import { createHash } from 'node:crypto';
import Database from 'libsql';
import type { Client } from 'pg';
import { AppError } from '@/lib/core/errors/errors';
import { type Column, readRows, tablesOf } from '@/server/database/postgresql-export.mjs';

/** Below PostgreSQL's limit of 65,535 parameters, and small enough for long plans. */
const BATCH = 200;

export interface CopiedTable {
  table: string;
  rows: number;
}

/** SQLite holds times as text with a zone, as UTC text without one, or as milliseconds. */
function timeOf(value: string | number): string {
  const hasZone = typeof value === 'number' || /(Z|[+-]\d\d:\d\d)$/.test(value);
  return new Date(hasZone ? value : `${value.replace(' ', 'T')}Z`).toISOString().replace('Z', '+00:00');
}

function toPostgresql(value: unknown, { type }: Column): unknown {
  if (value === null) return null;
  if (type === 'DATETIME') return timeOf(value as string | number);
  if (type === 'BLOB') return Buffer.from(value as ArrayBuffer);
  return value;
}

/** Text is read as bytes, because the driver would cut it at a NUL. PostgreSQL cannot store that character. */
const isText = ({ type }: Column): boolean => type === 'TEXT' || type === 'JSONB';
const selected = (column: Column): string =>
  isText(column) ? `CAST("${column.name}" AS BLOB)` : `"${column.name}"`;
const textOf = (bytes: unknown): string =>
  Buffer.from(bytes as ArrayBuffer)
    .toString()
    .replaceAll('\0', '\uFFFD');

function* batchesOf(database: Database.Database, table: string, columns: Column[]): Generator<unknown[][]> {
  const select = database
    .prepare(
      `SELECT rowid, ${columns.map(selected)} FROM "${table}" WHERE rowid > ? ORDER BY rowid LIMIT ${BATCH}`,
    )
    .raw();
  const convert = (column: Column, value: unknown) =>
    value !== null && isText(column) ? textOf(value) : toPostgresql(value, column);
  for (
    let rows = select.all([-1]) as unknown[][];
    rows.length > 0;
    rows = select.all([rows.at(-1)?.[0]]) as unknown[][]
  )
    yield rows.map((row) => columns.map((column, at) => convert(column, row[at + 1])));
}

/** A count and a checksum that does not depend on the order of rows. */
class Tally {
  rows = 0;
  sum = 0n;

  add(batch: unknown[][]): void {
    for (const row of batch) {
      const cells = row.map((cell) =>
        Buffer.isBuffer(cell) ? cell.toString('hex') : cell === null ? null : String(cell),
      );
      this.sum += createHash('sha256').update(JSON.stringify(cells)).digest().readBigUInt64BE();
      this.rows++;
    }
  }
}

async function copyTable(
  client: Client,
  source: Database.Database,
  table: string,
  columns: Column[],
): Promise<number> {
  const sent = new Tally();
  const stored = new Tally();
  for (const batch of batchesOf(source, table, columns)) {
    const tuples = batch.map((_, row) => `(${columns.map((_, at) => `$${row * columns.length + at + 1}`)})`);
    const names = columns.map(({ name }) => `"${name}"`);
    await client.query(`INSERT INTO "${table}" (${names}) VALUES ${tuples}`, batch.flat());
    sent.add(batch);
  }
  for await (const batch of readRows(client, table, columns)) stored.add(batch);
  const { count } = source.prepare(`SELECT count(*) AS count FROM "${table}"`).get() as { count: number };
  if (stored.rows === count && stored.sum === sent.sum) return count;
  throw new AppError('DATABASE-COPY-DIFFERS', {
    en: `The PostgreSQL copy of the table ${table} differs from the original in Deck’s data directory. Nothing was changed.`,
    zh: `表 ${table} 复制到 PostgreSQL 后与 Deck 数据目录中的源数据不一致，未做任何更改。`,
    seen: `${count} → ${stored.rows} rows`,
  });
}

/** New rows must get higher ids than the copied ones. */
async function continueSequences(client: Client): Promise<void> {
  const { rows } = await client.query(`SELECT table_name AS "table", column_name AS "column"
    FROM information_schema.columns WHERE table_schema = current_schema() AND column_default LIKE 'nextval(%' AND table_name IN (SELECT name FROM _deck_tables)`);
  for (const { table, column } of rows)
    await client.query(
      `SELECT setval(name, greatest(nextval(name), (SELECT max("${column}") FROM "${table}")))
        FROM pg_get_serial_sequence('"${table}"', '${column}') AS name`,
    );
}

/** Fills the empty tables from an SQLite file of the same version and verifies each, inside the caller's transaction. Throws DATABASE-COPY-DIFFERS. */
export async function importFromSqlite(client: Client, file: string): Promise<CopiedTable[]> {
  const source = new Database(file);
  try {
    await client.query('SET CONSTRAINTS ALL DEFERRED');
    const copied: CopiedTable[] = [];
    for (const { table, columns } of tablesOf(source))
      copied.push({ table, rows: await copyTable(client, source, table, columns) });
    await client.query('SET CONSTRAINTS ALL IMMEDIATE');
    await continueSequences(client);
    return copied;
  } finally {
    source.close();
  }
}
