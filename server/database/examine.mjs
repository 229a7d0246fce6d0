// Checks a data directory before anything in it is changed.
import { accessSync, chmodSync, constants, existsSync, mkdirSync, statfsSync, statSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import Database from 'libsql';
import { asFault } from '../fault.mjs';
import { findPending } from './migrations.mjs';
import { refusal } from './refusal.mjs';
import { RESTORE_COMMAND, readHistory } from './sqlite-migrate.mjs';

const { R_OK, W_OK } = constants;
/**
 * At this size or above, the check skips the metrics. On a large fleet, reading them would delay every start by
 * minutes.
 */
const LARGE_BYTES = 2 ** 30;

/**
 * Creates the data directory, accessible only to this user. Throws if Deck cannot write there.
 * @param {string} dataDir
 * @param {string} file
 */
export function openDirectory(dataDir, file) {
  try {
    mkdirSync(dataDir, { recursive: true, mode: 0o700 });
    for (const each of [dataDir, file]) if (existsSync(each)) accessSync(each, R_OK | W_OK);
    if ((statSync(dataDir).mode & 0o777) !== 0o700) chmodSync(dataDir, 0o700);
  } catch (error) {
    const { code, path: location = dataDir } = asFault(error);
    throw refusal(
      `cannot write to ${location} (${code}). Check that the user who runs Deck owns it and that the disk is writable, or set DECK_DATA to another directory.`,
      `无法写入 ${location}（${code}）。请确认该目录属于运行 Deck 的用户且磁盘并非只读，或将 DECK_DATA 设为其他目录。`,
    );
  }
  const { bavail, bsize } = statfsSync(dataDir);
  if (bavail * bsize < 1024 * 1024)
    throw refusal(
      `the disk of ${dataDir} is full. Free up disk space, then start again.`,
      `${dataDir} 所在磁盘空间已满。请释放空间后重新启动。`,
    );
}

/**
 * Opens the database without changing it, not even to recover the files of a crashed process. The exception is a
 * partial transaction in a journal, which must be rolled back first.
 * @param {string} file
 */
function openUnchanged(file) {
  if (existsSync(`${file}-journal`)) return new Database(file);
  return new Database(`${pathToFileURL(file)}?${existsSync(`${file}-wal`) ? 'mode=ro' : 'immutable=1'}`);
}

/** @param {string} file */
function read(file) {
  if (!existsSync(file) || statSync(file).size === 0) return { tables: 0, migrations: [] };
  const database = openUnchanged(file);
  try {
    // Another command's brief lock must not read as damage.
    database.exec('PRAGMA busy_timeout = 5000');
    const tables = /** @type {{ name: string }[]} */ (
      database.prepare("SELECT name FROM sqlite_master WHERE type = 'table'").all()
    ).map(({ name }) => name);
    const parts =
      statSync(file).size < LARGE_BYTES
        ? ['1']
        : tables.filter((name) => name !== 'NodeSample' && name !== 'MetricBlock').map((name) => `"${name}"`);
    for (const part of parts) {
      const [result] = /** @type {{ quick_check: string }[]} */ (
        database.prepare(`PRAGMA quick_check(${part})`).all()
      );
      if (result?.quick_check !== 'ok') throw new Error(result?.quick_check);
    }
    return { tables: tables.length, migrations: tables.length > 0 ? readHistory(database) : [] };
  } finally {
    database.close();
  }
}

/** @param {string} file */
function readable(file) {
  try {
    return read(file);
  } catch (error) {
    const fault = asFault(error).message.split('\n').at(-1);
    throw refusal(
      `the database ${file} is damaged or is not a Deck database (${fault}). Restore a backup with \`deck restore\` (docs/administer/deck-backups.md).`,
      `数据库 ${file} 已损坏，或不是 Deck 的数据库（${fault}）。请用 \`deck restore\` 恢复备份（见 docs/zh/administer/deck-backups.md）。`,
    );
  }
}

/**
 * An empty database would let the first visitor become the administrator.
 * @param {string} file
 */
function refuseEmptied(file) {
  const own = path.join(path.dirname(file), 'key');
  // A key file outside the data directory may exist before the first start.
  const key = existsSync(file) ? (process.env.DECK_KEY_FILE ?? own) : own;
  if (!existsSync(key)) return;
  throw refusal(
    `the key ${key} exists, but the database ${file} is ${existsSync(file) ? 'empty' : 'missing'}. Restore the database from a backup. To start with an empty Deck, move both files elsewhere.`,
    `密钥 ${key} 存在，但数据库 ${file} ${existsSync(file) ? '为空' : '不存在'}。请用备份恢复数据库；如需重新开始，请移走这两个文件。`,
  );
}

/**
 * Returns the `known` migrations that the database lacks, without changing anything. Throws if this Deck cannot use the database.
 * @param {string} file
 * @param {import('./migrations.mjs').Migration[]} known
 */
export function missingMigrations(file, known) {
  const { tables, migrations } = readable(file);
  if (tables === 0) refuseEmptied(file);
  const half = migrations.find(({ finishedAt }) => finishedAt === null)?.name;
  if (half)
    throw refusal(
      `the migration ${half} of ${file} was interrupted. Restore the backup that was made before the upgrade, then start again.`,
      `数据库 ${file} 的迁移 ${half} 中途中断。请恢复升级前的数据库备份，然后重新启动。`,
    );
  const applied = migrations.map(({ name }) => name);
  return findPending({ label: file, restoreCommand: RESTORE_COMMAND, applied }, known);
}
