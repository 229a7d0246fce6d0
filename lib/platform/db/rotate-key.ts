import { AppError } from '@/lib/core/errors/errors';
import { newKeyText } from '@/lib/platform/secrets/cipher';
import {
  finishRotation,
  KEY_MARK,
  keyFileOf,
  keyIdOf,
  markOf,
  readKey,
} from '@/lib/platform/secrets/key-file';
import { reencrypt } from '@/lib/platform/secrets/reencrypt';
import { writeAutomaticBackup } from '@/server/database/backup.mjs';
import { keepKey, stageKey } from './kept-keys';
import { recordCommand, storedKeyMark, storedNow } from './offline';
import { beginPlainSql, type PlainSql } from './plain-sql';

export interface Rotation {
  values: number;
  /** `Table.column` of values that the old key could not decrypt. */
  unreadable: string[];
  /** Rejected logins that Deck will retry. */
  retried: number;
  backup: string;
  keyId: string;
  /** Where the old key is kept for earlier backups. */
  oldKeyFile: string;
  /** Why values under the old key are still in the database's free space. */
  scrubError?: string;
}

/** Searches every column of every table, so that a new encrypted column is either rotated or reported. */
async function reencryptAll(
  sql: PlainSql,
  from: Buffer,
  to: Buffer,
): Promise<Pick<Rotation, 'values' | 'unreadable'>> {
  const rowId = sql.rowId.name;
  let values = 0;
  const unreadable = new Set<string>();
  for (const { table, column } of await sql.textColumns()) {
    const rows = await sql.all<{ _position: unknown; _text: string }>(
      `SELECT *, ${rowId} AS _position, CAST("${column}" AS TEXT) AS _text FROM "${table}"
        WHERE CAST("${column}" AS TEXT) LIKE '%v1.%==.%'`,
    );
    for (const { _position: position, _text: text, ...row } of rows) {
      const result = reencrypt({ table, column, row, text }, from, to);
      if (result.unreadable > 0) unreadable.add(`${table}.${column}`);
      values += result.done;
      if (result.done > 0)
        await sql.run(`UPDATE "${table}" SET "${column}" = ? WHERE ${rowId} = ?`, [result.text, position]);
    }
  }
  return { values, unreadable: [...unreadable] };
}

async function currentKey(sql: PlainSql, file: string): Promise<Buffer> {
  const mark = await storedKeyMark(sql);
  finishRotation(file, mark);
  const key = readKey(file);
  if (key && (mark === undefined || mark === markOf(key))) return key;
  throw new AppError('SECRET-KEY-OTHER', {
    en: `${file} is missing or is not the encryption key for this database. Set DECK_KEY_FILE to the path of the key file that the Deck server uses.`,
    zh: `${file} 不存在，或不是该数据库的密钥。请将 DECK_KEY_FILE 设为 Deck 服务所用密钥文件的路径。`,
  });
}

const unreadableError = (locations: string[]) =>
  new AppError('SECRET-UNREADABLE', {
    en: `The current encryption key cannot decrypt some secrets in ${locations.join(', ')}. Nothing was changed. If those secrets were encrypted with a key that you have lost, use --force to skip them.`,
    zh: `当前密钥无法解密 ${locations.join('、')} 中的部分内容，未做任何更改。如果它们由已丢失的密钥加密，可加 --force 跳过。`,
  });

/**
 * Encrypts every secret with a new key, in one transaction, after a backup. The caller holds the directory's lock.
 * The new key is on disk before the commit, so the next start finishes an interrupted rotation. Throws SECRET-KEY-OTHER and SECRET-UNREADABLE.
 */
export async function rotateKey(
  dataDir: string,
  { force = false, root = process.cwd(), note = '' } = {},
): Promise<Rotation> {
  const file = keyFileOf(dataDir);
  const sql = await beginPlainSql(dataDir);
  try {
    const from = await currentKey(sql, file);
    const backup = await writeAutomaticBackup(dataDir, 'before-rotate-key', new Date(), root);
    const to = Buffer.from(newKeyText(), 'base64');
    const result = await reencryptAll(sql, from, to);
    if (result.unreadable.length > 0 && !force) throw unreadableError(result.unreadable);
    await sql.run('DELETE FROM "Setting" WHERE key = ?', [KEY_MARK]);
    await sql.run('INSERT INTO "Setting" (key, value, "updatedAt") VALUES (?, ?, ?)', [
      KEY_MARK,
      JSON.stringify(markOf(to)),
      storedNow(),
    ]);
    // These rows are found by a hash under the old key.
    const retried = await sql.run('DELETE FROM "RejectedLogin"');
    await recordCommand(sql, 'rotate-key', note);
    const oldKeyFile = keepKey(file, from);
    stageKey(file, to);
    await sql.commit();
    finishRotation(file, markOf(to));
    // Free pages still hold values under the old key. The key has been replaced, whether or not this works.
    const scrubError = await sql.scrub().then(
      () => undefined,
      (error: Error) => error.message,
    );
    return { ...result, retried, backup, keyId: keyIdOf(markOf(to)), oldKeyFile, scrubError };
  } finally {
    await sql.close();
  }
}
