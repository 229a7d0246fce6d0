import { spawnSync } from 'node:child_process';
import path from 'node:path';
import type { Client } from 'pg';
import { AppError } from '@/lib/core/errors/errors';
import { describeUrl, withConnection } from '@/server/database/postgresql.mjs';
import { applyPending } from '@/server/database/postgresql-migrate.mjs';
import { beginExclusive } from './exclusive';
import { type CopiedTable, importFromSqlite } from './import';

/** Brings a scratch copy of an SQLite database to this version. `root` is the checkout or the built `dist`. */
export function migrateCopy(root: string, file: string): void {
  const env = { ...process.env, DECK_DATABASE_URL: '', DECK_BACKUP_DIR: '' };
  const { status, stderr } = spawnSync(
    process.execPath,
    [path.join(root, 'server/database/migrate.mjs'), file],
    { env, encoding: 'utf8' },
  );
  if (status === 0) return;
  const [en = '', zh = en] = stderr.split('\n').map((line) => line.replace(/^deck: /, ''));
  throw new AppError('DATA-DIRECTORY', { en, zh });
}

async function ownTables(client: Client): Promise<string[]> {
  const { rows } = await client.query("SELECT to_regclass('_deck_lease') AS found");
  if (!rows[0].found) return [];
  return (await client.query('SELECT name FROM _deck_tables')).rows.map(({ name }) => name);
}

export interface LoadOptions {
  root: string;
  /** Called when the database has users. Without it, such a database is rejected. It may still change the SQLite file. */
  beforeReplacing?: (file: string) => Promise<void>;
  /** Called after the copy is verified and before it is committed. */
  beforeCommit?: (client: Client) => Promise<void> | void;
}

/** Replaces what PostgreSQL holds with a migrated SQLite file, all or nothing. Throws DECK-ACTIVE, DATABASE-NOT-EMPTY and DATABASE-COPY-DIFFERS. */
export function loadIntoPostgresql(url: string, file: string, options: LoadOptions): Promise<CopiedTable[]> {
  return withConnection(url, async (client) => {
    await beginExclusive(client);
    const tables = await ownTables(client);
    if (tables.length > 0 && (await client.query('SELECT FROM "User" LIMIT 1')).rowCount) {
      if (!options.beforeReplacing)
        throw new AppError('DATABASE-NOT-EMPTY', {
          en: `${describeUrl(url)} already holds Deck’s data. Specify an empty database, or add --force to replace the data.`,
          zh: `${describeUrl(url)} 中已有 Deck 的数据。请指定一个空数据库，或加 --force 替换这些数据。`,
        });
      await options.beforeReplacing(file);
    }
    // Dropping also undoes the migrations of a newer version.
    if (tables.length > 0)
      await client.query(
        `DROP TABLE ${tables.map((name) => client.escapeIdentifier(name))}, _deck_tables, _deck_migrations`,
      );
    await applyPending(client, url, options.root);
    const copied = await importFromSqlite(client, file);
    await options.beforeCommit?.(client);
    await client.query('COMMIT; ANALYZE');
    return copied;
  });
}
