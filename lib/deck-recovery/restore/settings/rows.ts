// Converts between stored rows and the values that are compared.
import { decrypt } from '@/lib/platform/secrets/cipher';
import { columnContexts } from '@/lib/platform/secrets/reencrypt';
import { type Merge, reencrypted } from '../merge';
import { parsed, type Row, type TableName } from '../tables';
import { UNREADABLE } from './compare';
import type { Field, Protective, SettingGroup, Values } from './types';

const formOf = (field: Field | undefined): Protective['form'] =>
  typeof field === 'object' ? field.form : undefined;

export const initialOf = (field: Field | undefined): Row[string] =>
  (typeof field === 'object' ? field.initial : undefined) ?? null;

function decrypted(
  table: TableName,
  row: Row,
  column: string,
  key: Buffer | undefined,
): string | typeof UNREADABLE {
  for (const context of columnContexts({ table, column, row })) {
    try {
      if (key) return decrypt(key, String(row[column]), context);
    } catch {
      // Not this context.
    }
  }
  return UNREADABLE;
}

/** Leaves out columns that only a newer version knows. The backup gets initial values for those that it lacks. */
export function decode(
  { keys }: Merge,
  side: 'restored' | 'replaced',
  table: TableName,
  { fields }: SettingGroup,
  row: Row,
): Values {
  const values: Values = {};
  for (const [name, field] of Object.entries(fields)) {
    if (side === 'replaced' && !(name in row)) continue;
    const stored = row[name] ?? initialOf(field);
    const form = stored === null ? undefined : formOf(field);
    if (form === 'secret') values[name] = decrypted(table, row, name, keys[side]);
    else values[name] = form?.endsWith('json') ? parsed(stored) : stored;
  }
  return values;
}

/** Returns the columns for the restored database. Secrets come from `later`, the replaced row. */
export function encode(
  merge: Merge,
  table: TableName,
  { fields }: SettingGroup,
  values: Values,
  later: Row,
): Row {
  const row: Row = {};
  for (const [name, value] of Object.entries(values)) {
    const form = value === null ? undefined : formOf(fields[name]);
    if (form === 'secret') row[name] = reencrypted(merge, table, later, name);
    else row[name] = form?.endsWith('json') ? JSON.stringify(value) : (value as Row[string]);
  }
  return row;
}
