import { copyFileSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { AppError } from '@/lib/core/errors/errors';
import { keyFileOf, markOf, readKey } from '@/lib/platform/secrets/key-file';
import { withKey } from '@/lib/platform/secrets/seal';
import { postgresqlUrl } from '@/server/database/postgresql.mjs';
import { storedKeyMark } from './offline';
import { beginSqlite } from './plain-sql';
import type { CopiedTable } from './postgresql/import';
import { type LoadOptions, loadIntoPostgresql, migrateCopy } from './postgresql/load';
import { sealColumns } from './seal-stored';
import { storePackages } from './shared-files';

export interface Copied {
  tables: CopiedTable[];
  /** Uploaded packages whose files are not in the data directory. */
  missingPackages: string[];
}

/** Earlier versions stored some secrets in clear text, which must not reach PostgreSQL or its logs. */
async function sealCopy(file: string, keyFile: string): Promise<void> {
  const sql = beginSqlite(file);
  try {
    const mark = await storedKeyMark(sql);
    const key = readKey(keyFile);
    const isRight = key && (mark === undefined || mark === markOf(key));
    if (!isRight && process.env.DECK_NEW_KEY !== '1' && (await sql.all('SELECT 1 FROM "User"')).length > 0)
      throw new AppError('SECRET-KEY-OTHER', {
        en: `${keyFile} is missing or is not the encryption key for this database. Set DECK_KEY_FILE to the path of the key file that the Deck server uses.`,
        zh: `${keyFile} 不存在，或不是该数据库的密钥。请将 DECK_KEY_FILE 设为 Deck 服务所用密钥文件的路径。`,
      });
    if (isRight) await withKey(key, () => sealColumns(sql));
    await sql.commit();
  } finally {
    await sql.close();
  }
}

/** Loads a scratch SQLite file of any released version into PostgreSQL, with the packages of `dataDir`. It changes the file. */
export async function loadScratchFile(
  file: string,
  { dataDir, keyFile }: { dataDir: string; keyFile: string },
  options: LoadOptions,
): Promise<Copied> {
  const url = postgresqlUrl();
  if (!url)
    throw new AppError('DATABASE-URL-MISSING', {
      en: 'Set DECK_DATABASE_URL to the PostgreSQL database that should receive the data.',
      zh: '请将 DECK_DATABASE_URL 设为要接收数据的 PostgreSQL 数据库。',
    });
  migrateCopy(options.root, file);
  await sealCopy(file, keyFile);
  let missingPackages: string[] = [];
  const tables = await loadIntoPostgresql(url, file, {
    ...options,
    beforeCommit: async (client) => {
      missingPackages = await storePackages(client, dataDir);
    },
  });
  return { tables, missingPackages };
}

/** Copies the data directory of a stopped Deck into PostgreSQL and verifies every table. It works on a copy, so the source is only read. */
export async function copyToPostgresql(dataDir: string, options: LoadOptions): Promise<Copied> {
  const scratch = mkdtempSync(path.join(tmpdir(), 'deck-copy-'));
  try {
    for (const name of ['deck.db', 'deck.db-wal', 'deck.db-journal'])
      if (existsSync(path.join(dataDir, name)))
        copyFileSync(path.join(dataDir, name), path.join(scratch, name));
    return await loadScratchFile(
      path.join(scratch, 'deck.db'),
      { dataDir, keyFile: keyFileOf(dataDir) },
      options,
    );
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}
