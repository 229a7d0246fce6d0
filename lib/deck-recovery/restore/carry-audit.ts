// Keeps the audit entries that only the replaced database has. Approvals are judged by them (ADR 046).
import type { PlainSql } from '@/lib/platform/db/plain-sql';
import { insert, type Merge, update } from './merge';
import { byId, openReader, type Reader, type Row, timeOf } from './tables';

const PAGE = 1000;
const COLUMNS = 'id, at, userId, userName, address, action, objectType, objectId, objectName, outcome';
const ENTRIES = `SELECT ${COLUMNS}, CAST(details AS TEXT) AS details FROM AuditEntry`;

const identityOf = ({ at, action, userName, objectId }: Row): string =>
  JSON.stringify([timeOf(at), action, userName, objectId]);

/** Returns the id of the last entry that both logs share, and the restored entries after it. */
async function findFork(sql: PlainSql, reader: Reader): Promise<{ sharedId: number; ours: Set<string> }> {
  const ours = new Set<string>();
  let below = Number.MAX_SAFE_INTEGER;
  for (;;) {
    const page = await sql.all<Row>(`${ENTRIES} WHERE id < ? ORDER BY id DESC LIMIT ${PAGE}`, [below]);
    if (page.length === 0) return { sharedId: 0, ours };
    below = Number(page.at(-1)?.id);
    const theirs = byId(reader.rows(`${ENTRIES} WHERE id BETWEEN ? AND ?`, [below, page[0]?.id]));
    for (const entry of page) {
      const other = theirs.get(entry.id);
      if (other && identityOf(other) === identityOf(entry)) return { sharedId: Number(entry.id), ours };
      ours.add(identityOf(entry));
    }
  }
}

/** Without this, the syslog server would get the kept entries again. */
async function carryCursor(merge: Merge, lastId: number, keepsIds: boolean): Promise<void> {
  const [ours] = merge.restored.SyslogReceiver ?? [];
  const [theirs] = merge.replaced.SyslogReceiver ?? [];
  if (!ours || !theirs || ours.host !== theirs.host || ours.port !== theirs.port) return;
  // Where the ids have changed, only a cursor that came with the replaced receiver is wrong.
  if (!keepsIds && ours.sentId !== theirs.sentId) return;
  const sentId = Math.min(Number(theirs.sentId), lastId);
  await update(merge, 'SyslogReceiver', ours, { sentId, unfinished: theirs.unfinished });
}

/** Entries keep their ids unless the two logs have parted. Returns how many were added. */
async function appendEntries(merge: Merge, reader: Reader): Promise<number> {
  const { sql } = merge;
  const { sharedId, ours } = await findFork(sql, reader);
  const keepsIds = ours.size === 0;
  let after = sharedId;
  let count = 0;
  for (;;) {
    const page = reader.rows(`${ENTRIES} WHERE id > ? ORDER BY id LIMIT ${PAGE}`, [after]);
    if (!page?.length) break;
    for (const entry of page.filter((each) => !ours.has(identityOf(each)))) {
      await insert(sql, 'AuditEntry', { ...entry, id: keepsIds ? entry.id : null });
      count++;
    }
    after = Number(page.at(-1)?.id);
  }
  await carryCursor(merge, keepsIds ? after : sharedId, keepsIds);
  return count;
}

/** Returns false if the replaced log could not be read to its end. */
export async function carryAudit(merge: Merge, file: string): Promise<boolean> {
  const { sql, notes } = merge;
  const [last] = await sql.all<Row>(`${ENTRIES} ORDER BY id DESC LIMIT 1`);
  // The entry of this restore moves to the end.
  const own = last?.action === 'deck.restore' ? last : undefined;
  if (own) await sql.run('DELETE FROM AuditEntry WHERE id = ?', [own.id]);
  const reader = openReader(file);
  const count = await appendEntries(merge, reader).finally(reader.close);
  if (own) await insert(sql, 'AuditEntry', { ...own, id: null });
  if (count > 0)
    notes.push({
      en: `Audit entries kept from after the backup: ${count}. Some may describe changes that the restore has undone.`,
      zh: `已保留备份之后的 ${count} 条审计记录，其中部分变更可能已被本次恢复还原。`,
    });
  if (!reader.hasFailed()) return true;
  notes.push({
    en: 'The replaced audit log is damaged, so Deck may not know who changed an account after the backup. For 24 hours, check yourself that each approver is a second person.',
    zh: '被替换的审计日志已损坏，Deck 可能无法得知备份之后谁修改过账户。24 小时内，请自行核实审批人与申请人不是同一人。',
  });
  return false;
}
