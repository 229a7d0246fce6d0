import type { Merge } from './merge';
import { openReader, type Row } from './tables';

/** Ends the messages that waited when the backup was taken, if the replaced database has dealt with them since. */
export async function carryMessages({ sql }: Merge, file: string): Promise<void> {
  const queues = await sql.all<Row>(
    "SELECT name FROM sqlite_master WHERE name IN ('Announcement', 'AlertDelivery')",
  );
  const { rows, close } = openReader(file);
  try {
    for (const { name } of queues) {
      const waiting = await sql.all<Row>(
        `SELECT id FROM "${name}" WHERE deliveredAt IS NULL AND givenUpAt IS NULL`,
      );
      for (const { id } of waiting) {
        const [later] = rows(`SELECT * FROM "${name}" WHERE id = ?`, [id]) ?? [];
        if (!later) continue;
        const values = [later.deliveredAt, later.givenUpAt, later.lastError, id];
        await sql.run(
          `UPDATE "${name}" SET deliveredAt = ?, givenUpAt = ?, lastError = ? WHERE id = ?`,
          values,
        );
      }
    }
  } finally {
    close();
  }
}
