import 'server-only';
import { secretRule } from '@/lib/core/config/secret-values';
import { hideUrlPasswords } from '@/lib/core/config/url-passwords';
import { dataPath } from '@/lib/core/env';
import { sha256 } from '@/lib/core/hashes/sha256';
import { logger } from '@/lib/core/logger';
import { openValues, sealValues } from '@/lib/platform/secrets/sealed-values';
import { db } from './client';
import { beginPlainSql, type PlainSql, type TextColumn } from './plain-sql';
import { writeSetting } from './write-setting';

const MARK = 'sealed-by-rule';
const BATCH = 100;

async function sealColumn(sql: PlainSql, { table, column }: TextColumn): Promise<void> {
  const rowId = sql.rowId.name;
  for (let last = sql.rowId.first; ; ) {
    const rows = await sql.all<{ _position: unknown; _text: string }>(
      `SELECT ${rowId} AS _position, CAST("${column}" AS TEXT) AS _text FROM "${table}"
        WHERE ${rowId} > ? AND "${column}" IS NOT NULL ORDER BY ${rowId} LIMIT ${BATCH}`,
      [last],
    );
    for (const { _position, _text } of rows) {
      last = _position;
      const before = JSON.parse(_text) as unknown;
      // An earlier rule may have encrypted only a part of a URL's password.
      const after = JSON.stringify(sealValues(_text.includes(':deck-sealed:') ? openValues(before) : before));
      if (after !== JSON.stringify(before))
        await sql.run(`UPDATE "${table}" SET "${column}" = ? WHERE ${rowId} = ?`, [after, _position]);
    }
    if (rows.length < BATCH) return;
  }
}

/** Logs are masked when they are written, by the rule of that time. */
async function maskRunLogs(sql: PlainSql): Promise<void> {
  const rowId = sql.rowId.name;
  const rows = await sql.all<{ _position: unknown; text: string; zh: string | null }>(
    `SELECT ${rowId} AS _position, "text", "zh" FROM "RunLog" WHERE "text" LIKE '%://%:%@%'`,
  );
  for (const { _position, text, zh } of rows) {
    const masked = [hideUrlPasswords(text), zh && hideUrlPasswords(zh)];
    await sql.run(`UPDATE "RunLog" SET "text" = ?, "zh" = ? WHERE ${rowId} = ?`, [...masked, _position]);
  }
}

/** Encrypts the secrets in every JSON column, and masks those in logs. Samples contain only metrics. */
export async function sealColumns(sql: PlainSql): Promise<void> {
  for (const each of await sql.textColumns())
    if (each.isJson && each.table !== 'NodeSample') await sealColumn(sql, each);
  await maskRunLogs(sql);
}

/** Encrypts secrets that earlier versions stored in clear text or that the catalogue newly marks as secret. Call at boot, before any read. Repeats at each boot until it completes. */
export async function sealStored(): Promise<void> {
  const rule = sha256(secretRule());
  const mark = await db().setting.findUnique({ where: { key: MARK } });
  if (mark?.value === rule) return;
  const sql = await beginPlainSql(dataPath(), { isActive: true });
  try {
    await sealColumns(sql);
    await sql.commit();
    try {
      await sql.scrub();
    } catch (err) {
      // Scrubbing needs as much free disk space as the database's size. Deck still works without it.
      logger().warn({ err }, 'old contents stay in free pages of the database until the next start');
      return;
    }
  } finally {
    await sql.close();
  }
  await writeSetting(db(), MARK, rule);
}
