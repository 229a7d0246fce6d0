// Applies the classification in ./settings: keeps the stricter values, and lists the other differences.
import type { Text } from '@/lib/core/text';
import { type Merge, putSetting, update } from './merge';
import { has } from './settings/choices';
import { compare, UNREADABLE } from './settings/compare';
import { type KeyedSetting, keyedSettings } from './settings/keys';
import { comparedTables } from './settings/models';
import { ask, note, type Place, placeOf, report } from './settings/report';
import { decode, encode, initialOf } from './settings/rows';
import type { Table } from './settings/types';
import { byId, parsed, type Row, type TableName } from './tables';

const kept: Text = { en: 'It is not in the backup, and has been kept.', zh: '备份中没有此项，现已保留。' };
const lost: Text = {
  en: 'It is not in the backup, and is now gone. Set it up again if you need it.',
  zh: '备份中没有此项，恢复后已不存在。如仍需要，请重新设置。',
};
const back: Text = {
  en: 'It was deleted after the backup, and is now back.',
  zh: '此项在备份之后已被删除，现已恢复。',
};
const ended: Text = { en: 'It stays ended.', zh: '保持已结束状态。' };

interface Scope {
  merge: Merge;
  name: TableName;
  table: Table;
  key: string[];
  place: Place;
}

/** Returns false if its name is taken. Omits unused columns that the backup's version lacks, to avoid a migration. */
async function addRow({ merge, name, table }: Scope, row: Row): Promise<boolean> {
  const { sql, restored } = merge;
  const known = byId(await sql.all<Row>('SELECT name FROM pragma_table_info(?)', [name]), 'name');
  const columns = Object.keys(row).filter(
    (each) => known.has(each) || row[each] !== initialOf(table.fields[each]),
  );
  const count = await sql.run(
    `INSERT INTO "${name}" (${columns.map((each) => `"${each}"`)}) VALUES (${columns.map(() => '?')}) ON CONFLICT DO NOTHING`,
    columns.map((each) => row[each]),
  );
  if (count > 0) restored[name]?.push(row);
  return count > 0;
}

async function carryAdded(scope: Scope, theirs: Row): Promise<void> {
  const { merge, name, table, place } = scope;
  if (!table.added || table.isBuiltIn?.(theirs)) return;
  const values = decode(merge, 'replaced', name, table, theirs);
  for (const column of table.cleared ?? []) values[column] = null;
  const isKept =
    table.added !== 'confirm' &&
    !Object.values(values).includes(UNREADABLE) &&
    (table.fits?.(values, merge.restored) ?? true) &&
    (await addRow(scope, encode(merge, name, table, values, theirs)));
  if (isKept && table.added === 'keep') note(merge, place, kept);
  else ask(merge, place, { isKept }, isKept ? kept : lost);
}

async function carryRemoved({ merge, name, table, key, place }: Scope, ours: Row): Promise<void> {
  // An older database may simply never have had the row.
  if (!merge.isLater || !table.removed) return;
  if (table.removed === 'confirm') return ask(merge, place, 'removed', back);
  await merge.sql.run(
    `DELETE FROM "${name}" WHERE ${key.map((each) => `"${each}" = ?`).join(' AND ')}`,
    key.map((each) => ours[each]),
  );
  note(merge, place, ended);
}

async function carryRow(scope: Scope, row: Row, stored: { restored?: Row; replaced?: Row }): Promise<void> {
  const { merge, name, table, key, place } = scope;
  const [ours, theirs] = (['restored', 'replaced'] as const).map((side) => {
    const implied = table.absent?.(row, merge[side]);
    return stored[side] ?? (implied && ({ ...row, ...implied } as Row));
  });
  if (!ours) return carryAdded(scope, row);
  if (!theirs) return carryRemoved(scope, row);
  const backup = decode(merge, 'restored', name, table, ours);
  const later = decode(merge, 'replaced', name, table, theirs);
  const { changed, differences } = compare(table, { backup, later, merge });
  report(merge, place, differences);
  if (Object.keys(changed).length === 0) return;
  if (stored.restored) await update(merge, name, ours, encode(merge, name, table, changed, theirs), key);
  else await addRow(scope, encode(merge, name, table, { ...backup, ...changed }, theirs));
}

async function carryTable(merge: Merge, name: TableName, table: Table): Promise<void> {
  const { restored, replaced } = merge;
  if (!replaced[name]) return;
  const { key = ['id'] } = table;
  const byKey = (rows: Row[] = []): Map<string, Row> =>
    new Map(rows.map((row) => [JSON.stringify(key.map((each) => row[each])), row]));
  const ours = byKey(restored[name]);
  const theirs = byKey(replaced[name]);
  for (const [id, row] of new Map([...theirs, ...ours])) {
    const clusterId = name === 'Cluster' ? row.id : row.clusterId;
    if (clusterId && !(has(restored, 'Cluster', clusterId) && has(replaced, 'Cluster', clusterId))) continue;
    const place = placeOf(merge, `${name} ${id}`, table, row, clusterId);
    await carryRow({ merge, name, table, key, place }, row, {
      restored: ours.get(id),
      replaced: theirs.get(id),
    });
  }
}

/** A draft has nothing that these settings could act on. */
function ownersOf({ restored, replaced }: Merge, { owner }: KeyedSetting): Row[] {
  if (!owner) return [{}];
  return (
    restored[owner]?.filter(({ id, deployedAt }) => deployedAt !== null && has(replaced, owner, id)) ?? []
  );
}

async function carryKeyed(merge: Merge, pattern: string, setting: KeyedSetting): Promise<void> {
  const ours = byId(merge.restored.Setting, 'key');
  const theirs = byId(merge.replaced.Setting, 'key');
  const read = (row: Row | undefined) => setting.read(row && parsed(row.value));
  for (const owner of ownersOf(merge, setting)) {
    const key = pattern.replace('*', String(owner.id));
    const backup = read(ours.get(key));
    const { changed, differences } = compare(setting, { backup, later: read(theirs.get(key)), merge });
    report(merge, placeOf(merge, key, setting, owner, owner.id), differences);
    if (Object.keys(changed).length > 0) await putSetting(merge.sql, key, { ...backup, ...changed });
  }
}

export async function carrySettings(merge: Merge): Promise<void> {
  for (const [name, table] of Object.entries(comparedTables))
    await carryTable(merge, name as TableName, table);
  if (!merge.replaced.Setting) return;
  for (const [pattern, setting] of Object.entries(keyedSettings))
    if (typeof setting === 'object') await carryKeyed(merge, pattern, setting);
}
