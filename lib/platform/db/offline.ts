// Plain SQL for commands that run while Deck is stopped. It works on the schema of every released version.
import { KEY_MARK } from '@/lib/platform/secrets/key-file';
import type { PlainSql } from './plain-sql';

/** Returns the mark of the key that the database was encrypted with; the oldest databases have none. */
export async function storedKeyMark(sql: PlainSql): Promise<string | undefined> {
  const [row] = await sql.all<{ value: string }>(
    'SELECT CAST(value AS TEXT) AS value FROM "Setting" WHERE key = ?',
    [KEY_MARK],
  );
  return row ? (JSON.parse(row.value) as string) : undefined;
}

/** Returns the present time as Prisma stores it. */
export const storedNow = (): string => new Date().toISOString().replace('Z', '+00:00');

/** Signs everybody out and adds the command's audit row. */
export async function recordCommand(
  sql: PlainSql,
  command: 'restore' | 'rotate-key',
  note: string | undefined,
): Promise<void> {
  await sql.run('DELETE FROM "Session"');
  await sql.run(
    `INSERT INTO "AuditEntry" (at, "userName", action, outcome, details) VALUES (?, ?, ?, 'ok', ?)`,
    [storedNow(), `${command} (command line)`, `deck.${command}`, note ? JSON.stringify({ note }) : null],
  );
}
