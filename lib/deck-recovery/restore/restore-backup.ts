import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { loadScratchFile } from '@/lib/platform/db/copy-to-postgresql';
import { keepKey, stageKey } from '@/lib/platform/db/kept-keys';
import { recordCommand, storedKeyMark } from '@/lib/platform/db/offline';
import { beginSqlite } from '@/lib/platform/db/plain-sql';
import { migrateCopy } from '@/lib/platform/db/postgresql/load';
import { unpackBackup } from '@/lib/platform/db/unpack-backup';
import {
  finishRotation,
  KEY_SAVED,
  keyFileOf,
  keyIdOf,
  markOf,
  readKey,
} from '@/lib/platform/secrets/key-file';
import { timestamp, writeAutomaticBackup } from '@/server/database/backup.mjs';
import { missingMigrations } from '@/server/database/examine.mjs';
import { migrationsIn } from '@/server/database/migrations.mjs';
import { postgresqlUrl } from '@/server/database/postgresql.mjs';
import { carryFromBackup, carryOver, needsMigration, nothingCarried, type Source } from './carry-over';
import { chooseKey } from './choose-key';
import { type ChooseAdministrator, type Held, placeHold } from './place-hold';

export interface Restored {
  createdAt: string;
  /** Where the previous database and key were moved. */
  replaced?: string;
  /** Uploaded packages whose files are neither in the backup nor in the data directory. */
  missingPackages: string[];
  held: Held;
  /** The backup's key has taken the place of another, which is kept in a file. */
  changedKey?: { id: string; otherFile: string };
  /** The backup's version had no place for something that was carried over, so the database was migrated. */
  isMigrated?: boolean;
}

interface Upload {
  fileName: string;
  sha256: string;
}

interface RestoreOptions {
  /** The checkout, or the built `dist`. */
  root: string;
  /** Allows replacing the data in PostgreSQL. */
  force?: boolean | undefined;
  choose?: ChooseAdministrator;
  /** The administrator's saved copy of the key. */
  key?: Buffer | undefined;
  note?: string | undefined;
}

/** Prepares the unpacked database; returns its key mark and its uploaded packages. */
async function prepare(
  file: string,
  note: string | undefined,
): Promise<{ mark: string | undefined; uploads: Upload[] }> {
  const sql = beginSqlite(file);
  try {
    // Sessions that were ended after the backup must not come back.
    await recordCommand(sql, 'restore', note);
    const uploads = await sql.all<Upload>("SELECT fileName, sha256 FROM Package WHERE source = 'upload'");
    // The backup may be older than this table.
    if ((await sql.all("SELECT 1 FROM sqlite_master WHERE name = 'PluginFile'")).length > 0)
      uploads.push(
        ...(await sql.all<Upload>("SELECT fileName, sha256 FROM PluginFile WHERE kind = 'plugin'")),
      );
    const mark = await storedKeyMark(sql);
    await sql.commit();
    await sql.all('PRAGMA journal_mode=DELETE');
    return { mark, uploads };
  } finally {
    await sql.close();
  }
}

/** The administrator may have discarded the copy of an earlier key, so Deck must ask for it again. */
async function forgetSavedKey(file: string): Promise<void> {
  const sql = beginSqlite(file);
  try {
    // The row stays, so that Deck asks at once.
    await sql.run(`UPDATE Setting SET value = '""' WHERE key = ?`, [KEY_SAVED]);
    await sql.commit();
  } finally {
    await sql.close();
  }
}

/** Moves files of the data directory into a new folder there, and returns it. */
function moveAside(dataDir: string, names: string[]): string | undefined {
  const present = names.filter((name) => existsSync(path.join(dataDir, name)));
  if (present.length === 0) return undefined;
  const aside = mkdtempSync(path.join(dataDir, `replaced-${timestamp()}-`));
  for (const name of present) renameSync(path.join(dataDir, name), path.join(aside, name));
  return aside;
}

/** Keeps the backup's version if it can, so that an upgrade of Deck can be rolled back. */
async function holdSqlite(
  database: string,
  source: Source,
  { root, choose }: RestoreOptions,
): Promise<Pick<Restored, 'held' | 'isMigrated'>> {
  let isMigrated = false;
  const carried = existsSync(source.file)
    ? await carryOver(database, source).catch((error: unknown) => {
        if (!needsMigration(error)) throw error;
        migrateCopy(root, database);
        isMigrated = true;
        return carryOver(database, source);
      })
    : nothingCarried('none');
  return { held: await placeHold(database, source.backupAt, carried, choose), isMigrated };
}

async function intoPostgresql(
  scratch: string,
  dataDir: string,
  keyFile: string,
  source: Omit<Source, 'file'>,
  { root, force, choose }: RestoreOptions,
): Promise<Omit<Restored, 'createdAt'>> {
  const database = path.join(scratch, 'deck.db');
  let held = await placeHold(database, source.backupAt, nothingCarried('none'), choose);
  let replaced: string | undefined;
  // No Deck can write while this runs, so the backup holds every revocation.
  const beforeReplacing = async (): Promise<void> => {
    replaced = await writeAutomaticBackup(dataDir, 'before-restore', new Date(), root);
    held = await placeHold(
      database,
      source.backupAt,
      await carryFromBackup(database, { ...source, file: replaced }),
      choose,
    );
  };
  const { missingPackages } = await loadScratchFile(
    database,
    { dataDir, keyFile },
    { root, ...(force && { beforeReplacing }) },
  );
  return { replaced, missingPackages, held };
}

/**
 * Restores a backup into a data directory whose lock the caller holds. Everything is verified first, and nothing is deleted.
 * Tokens, requests and schedules are put on hold. With PostgreSQL, the data goes there. Throws DECK-BACKUP-DAMAGED, SECRET-KEY-OTHER and DATA-DIRECTORY.
 */
export async function restoreBackup(
  file: string,
  dataDir: string,
  options: RestoreOptions,
): Promise<Restored> {
  const scratch = path.join(dataDir, '.restoring');
  rmSync(scratch, { recursive: true, force: true });
  mkdirSync(scratch, { mode: 0o700 });
  try {
    const createdAt = await unpackBackup(file, scratch);
    const database = path.join(scratch, 'deck.db');
    const key = path.join(scratch, 'key');
    missingMigrations(database, migrationsIn(path.join(options.root, 'prisma/migrations')));
    const { mark, uploads } = await prepare(database, options.note);
    const keyFile = keyFileOf(dataDir);
    const present = readKey(keyFile);
    const chosen = chooseKey(mark, { keyFile, inBackup: readKey(key), given: options.key });
    const source = { backupAt: createdAt, keys: { replaced: present, restored: chosen?.key ?? present } };
    if (chosen?.isKept) await forgetSavedKey(database);
    if (chosen) writeFileSync(key, `${chosen.key.toString('base64')}\n`, { mode: 0o600, flush: true });
    const changedKey = chosen &&
      present && { id: keyIdOf(markOf(chosen.key)), otherFile: keepKey(keyFile, present) };
    // A file in DECK_KEY_FILE may be a link or on another disk, so it is replaced as in a rotation.
    if (chosen && process.env.DECK_KEY_FILE) {
      if (existsSync(keyFile)) stageKey(keyFile, chosen.key);
      else copyFileSync(key, keyFile);
    }
    const ownKey = chosen !== undefined && !process.env.DECK_KEY_FILE;

    const packages = path.join(dataDir, 'packages');
    mkdirSync(packages, { recursive: true, mode: 0o700 });
    for (const name of readdirSync(path.join(scratch, 'packages')))
      renameSync(path.join(scratch, 'packages', name), path.join(packages, name));
    if (postgresqlUrl()) {
      const loaded = await intoPostgresql(scratch, dataDir, chosen ? key : keyFile, source, options);
      // The key is replaced last, so that a rejected restore leaves it unchanged.
      if (ownKey) {
        moveAside(dataDir, ['key']);
        renameSync(key, keyFile);
      }
      finishRotation(keyFile, mark);
      return { createdAt, changedKey, ...loaded };
    }
    const hold = await holdSqlite(database, { ...source, file: path.join(dataDir, 'deck.db') }, options);
    const old = ['deck.db', 'deck.db-wal', 'deck.db-shm', 'deck.db-journal', ...(ownKey ? ['key'] : [])];
    const replaced = moveAside(dataDir, old);
    // The key first: Deck refuses to start on a key without a database, so an interrupted restore is noticed.
    if (ownKey) renameSync(key, keyFile);
    renameSync(database, path.join(dataDir, 'deck.db'));
    finishRotation(keyFile, mark);
    const missing = uploads.filter(({ sha256 }) => !existsSync(path.join(packages, `${sha256}.zip`)));
    return {
      createdAt,
      replaced,
      changedKey,
      ...hold,
      missingPackages: missing.map(({ fileName }) => fileName),
    };
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}
