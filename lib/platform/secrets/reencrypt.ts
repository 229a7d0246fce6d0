import { IN_URL, mapStrings } from '@/lib/core/config/secret-values';
import { decrypt, ENCRYPTED, encrypt } from './cipher';

type Row = Record<string, unknown>;

/** One text value in the database. */
export interface Cell {
  table: string;
  column: string;
  row: Row;
  text: string;
}

/** Columns whose context does not follow the rule below. */
const OTHER_CONTEXTS: Record<string, (row: Row) => string> = {
  'Cluster.nextPasswordSealed': ({ id }) => `cluster:${id}:consolePassword`,
  'NodeLaunch.recordSealed': ({ clusterId, hostId, alias }) => `launch:${clusterId}:${hostId}:${alias}`,
};

/** A column's context is `table:id:field` or `table:id`, with the table in kebab case and the field without `Sealed`. */
export function columnContexts({ table, column, row }: Omit<Cell, 'text'>): string[] {
  const other = OTHER_CONTEXTS[`${table}.${column}`];
  if (other) return [other(row)];
  const own = `${table.replace(/\B[A-Z]/g, '-$&').toLowerCase()}:${row.id}`;
  return [`${own}:${column.replace(/Sealed$/, '')}`, own];
}

/** A configuration value's context is its parameter: the name in its line, or the one that JSON gives it. */
function parameterContexts(text: string): Map<string, string[]> {
  const found = new Map<string, string[]>();
  const visit = (part: string, name: string): string => {
    for (const { 0: value, index } of part.matchAll(ENCRYPTED)) {
      const before = part.slice(Math.max(0, index - 300), index);
      const inLine = before.endsWith(':deck-sealed:')
        ? IN_URL
        : /(\w+)[ \t]*=[ \t]*deck-sealed:$/.exec(before)?.[1];
      found.set(value, [...(found.get(value) ?? []), `parameter:${inLine ?? name}`]);
    }
    return part;
  };
  try {
    mapStrings(JSON.parse(text), visit);
  } catch {
    visit(text, '');
  }
  return found;
}

/** Returns the cell's text with every encrypted value under the new key, and how many values were and were not readable. */
export function reencrypt(
  cell: Cell,
  from: Buffer,
  to: Buffer,
): { text: string; done: number; unreadable: number } {
  const parameters = parameterContexts(cell.text);
  const count = { done: 0, unreadable: 0 };
  const text = cell.text.replace(ENCRYPTED, (value) => {
    for (const context of [...(parameters.get(value) ?? []), ...columnContexts(cell)]) {
      try {
        const again = encrypt(to, decrypt(from, value, context), context);
        count.done++;
        return again;
      } catch {
        // Not this context.
      }
    }
    count.unreadable++;
    return value;
  });
  return { text, ...count };
}
