// Locks a data directory, checks its database and applies pending migrations. Runs in a separate process, because
// the engine's connection keeps the file locked until its process exits. Exits with code 1 and a message if Deck cannot use the directory.
// usage: node server/database/migrate.mjs FILE
import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import Database from 'libsql';
import { missingMigrations, openDirectory } from './examine.mjs';
import { lockDirectory } from './lock.mjs';
import { postgresqlUrl } from './postgresql.mjs';
import { refusal } from './refusal.mjs';
import { applyMigrations, migrationNames } from './schema-engine.mjs';

/** A built Deck carries a migrated, empty database: starting the migration engine would double its first start. */
const EMPTY = new URL('../../prisma/empty.db', import.meta.url);

/** Migrates a copy and then replaces the file with it, so that a migration is never left partly applied. */
async function migrate(file, isUpgrade) {
  const next = `${file}.next`;
  const clear = () => {
    for (const suffix of ['', '-journal', '-wal', '-shm']) rmSync(next + suffix, { force: true });
  };
  clear();
  try {
    return await migrateCopy(file, next, isUpgrade);
  } catch (error) {
    clear();
    if (error.text) throw error;
    throw refusal(
      `the database ${file} could not be migrated and is unchanged (${error.message}). Check that the disk has space for a second copy and that no other program has it open, then start again.`,
      `数据库 ${file} 迁移失败，内容未改动（${error.message}）。请确认磁盘空间足够再存一份，且没有其他程序打开该文件，然后重新启动。`,
    );
  }
}

/** @param {string} file */
async function backUp(file) {
  const { backupDirectory, writeAutomaticBackup } = await import('./backup.mjs');
  const dataDir = path.dirname(file);
  try {
    console.log(`backed up to ${await writeAutomaticBackup(dataDir, 'before-migration')}`);
  } catch (error) {
    if (error.text) throw error;
    throw refusal(
      `the database was not migrated, because it could not be backed up to ${backupDirectory(dataDir)} first (${error.message}). Free disk space or set DECK_BACKUP_DIR, then start again.`,
      `无法先将数据库备份到 ${backupDirectory(dataDir)}（${error.message}），因此未执行迁移。请释放磁盘空间或设置 DECK_BACKUP_DIR 后重新启动。`,
    );
  }
}

async function migrateCopy(file, next, isUpgrade) {
  if (!existsSync(file) && existsSync(EMPTY)) {
    writeFileSync(next, readFileSync(EMPTY), { flush: true });
    for (const suffix of ['-wal', '-shm']) rmSync(file + suffix, { force: true });
    renameSync(next, file);
    return [];
  }
  if (existsSync(file)) {
    const database = new Database(file, { timeout: 15_000 });
    database.prepare('VACUUM INTO ?').run(next);
    // The WAL belongs to the old file, so it must be empty before the file is replaced.
    const [{ busy }] = database.prepare('PRAGMA wal_checkpoint(TRUNCATE)').all();
    database.close();
    if (busy) throw new Error('database is locked');
  }
  const applied = await applyMigrations(`file:${next}`);
  // Back up only now, so that a service that keeps restarting on a failing migration does not push out older
  // backups.
  if (isUpgrade) await backUp(file);
  renameSync(next, file);
  for (const suffix of ['-wal', '-shm']) rmSync(file + suffix, { force: true });
  return applied;
}

const file = process.argv[2] && path.resolve(process.argv[2]);
if (!file) {
  console.error('usage: node server/database/migrate.mjs DATABASE_FILE');
  process.exit(2);
}
try {
  const directory = path.dirname(file);
  openDirectory(directory, file);
  lockDirectory(directory);
  // PostgreSQL is migrated by the Deck that becomes active, never while another Deck is still active.
  if (postgresqlUrl()) process.exit(0);
  const missing = missingMigrations(file, migrationNames());
  const isUpgrade = missing.length < migrationNames().length;
  if (missing.length > 0) for (const name of await migrate(file, isUpgrade)) console.log(`applied ${name}`);
  process.exit(0);
} catch (error) {
  if (!error.text) throw error;
  console.error(`deck: ${error.text.en}\ndeck: ${error.text.zh}`);
  process.exit(1);
}
