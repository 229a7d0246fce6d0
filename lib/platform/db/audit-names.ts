import 'server-only';
import { db } from './client';

/** Returns the distinct user names, object names and actions of a range of audit entries. */
export async function auditNames(firstId: number, lastId: number): Promise<string[]> {
  const rows = await db().$queryRaw<{ name: string | null }[]>`
    SELECT "userName" AS name FROM "AuditEntry" WHERE id BETWEEN ${firstId} AND ${lastId}
    UNION SELECT "objectName" FROM "AuditEntry" WHERE id BETWEEN ${firstId} AND ${lastId}
    UNION SELECT action FROM "AuditEntry" WHERE id BETWEEN ${firstId} AND ${lastId}`;
  return rows.flatMap(({ name }) => name ?? []);
}
