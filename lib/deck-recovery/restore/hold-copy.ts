import { statSync } from 'node:fs';
import path from 'node:path';
import { recordCommand } from '@/lib/platform/db/offline';
import { beginSqlite } from '@/lib/platform/db/plain-sql';
import { keyFileOf, readKey } from '@/lib/platform/secrets/key-file';
import { carryFromBackup } from './carry-over';
import { type ChooseAdministrator, type Held, placeHold } from './place-hold';

/**
 * Treats `copy`, a scratch copy of the database in `dataDir`, as a restored backup, because it is about to replace the
 * data in PostgreSQL. `replaced` is the backup of that data.
 */
export async function holdCopy(
  copy: string,
  replaced: string,
  dataDir: string,
  choose: ChooseAdministrator,
  note?: string,
): Promise<Held> {
  const sql = beginSqlite(copy);
  try {
    await recordCommand(sql, 'restore', note);
    await sql.commit();
  } finally {
    await sql.close();
  }
  const backupAt = statSync(path.join(dataDir, 'deck.db')).mtime.toISOString();
  const key = readKey(keyFileOf(dataDir));
  const source = { file: replaced, backupAt, keys: { replaced: key, restored: key } };
  return placeHold(copy, backupAt, await carryFromBackup(copy, source), choose);
}
