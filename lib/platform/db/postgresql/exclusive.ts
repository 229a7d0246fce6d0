import type { Client } from 'pg';
import { AppError } from '@/lib/core/errors/errors';
import { WRITE_LOCK } from '@/server/database/postgresql.mjs';
import { appliedMigrations } from '@/server/database/postgresql-migrate.mjs';

/** Begins a transaction for a command that needs Deck stopped. No Deck can become active until it ends. Throws DECK-ACTIVE. */
export async function beginExclusive(client: Client): Promise<void> {
  await client.query(`BEGIN ISOLATION LEVEL READ COMMITTED; SELECT pg_advisory_xact_lock(${WRITE_LOCK})`);
  if ((await appliedMigrations(client)).length === 0) return;
  const { rows } = await client.query('SELECT holder FROM _deck_lease WHERE expires_at > clock_timestamp()');
  if (rows[0])
    throw new AppError('DECK-ACTIVE', {
      en: `The active Deck server on ${rows[0].holder} is using this database. Stop every standby Deck server, then stop the active one, and try again. If the active server has crashed, wait 20 seconds before you try again.`,
      zh: `${rows[0].holder} 上的 Deck 正在使用该数据库。请先停止所有备用 Deck，再停止主 Deck，然后重试。如果 Deck 异常退出，请等待 20 秒。`,
    });
}
