import type { Cell, DdbTable, DdbValue } from '@/lib/protocols/dolphindb/value';

export type { DdbTable, DdbValue };

const untyped = (name: string) => ({ name, type: '' });

function tableOf(columns: DdbTable['columns'], rows: Cell[][], part = { offset: 0, total: 1 }): DdbTable {
  return { form: 'table', columns, rows, offset: part.offset, total: part.total };
}

/** Converts any result to a table. Undefined if there is nothing to show. */
export function asTable(value: DdbValue): DdbTable | undefined {
  switch (value.form) {
    case 'table':
      return value;
    case 'scalar':
      return tableOf([{ name: value.type.toLowerCase(), type: value.type }], [[value.value]]);
    case 'vector':
    case 'set':
    case 'pair': {
      const rows = value.items.map((item) => [item]);
      return tableOf([{ name: value.form, type: value.type }], rows, value);
    }
    case 'dict': {
      const rows = value.entries.map(({ key, value: item }) => [key, item]);
      return tableOf([untyped('key'), untyped('value')], rows, value);
    }
    case 'matrix': {
      const { rowLabels, columnLabels, rows, type } = value;
      const width = columnLabels?.length ?? rows[0]?.length ?? 0;
      const names = Array.from({ length: width }, (_, i) => cellText(columnLabels?.[i] ?? i));
      const columns = [...(rowLabels ? [untyped('')] : []), ...names.map((name) => ({ name, type }))];
      return tableOf(columns, rowLabels ? rows.map((row, i) => [rowLabels[i] ?? null, ...row]) : rows, value);
    }
    default:
      return undefined;
  }
}

/** Returns a cell as text, empty for NULL. */
function textOf(cell: Cell | undefined, format: (value: number) => string): string {
  if (cell === null || cell === undefined) return '';
  if (typeof cell === 'number') return format(cell);
  if (typeof cell !== 'object') return String(cell);
  const inner = (item: Cell) => textOf(item, format);
  if (Array.isArray(cell)) return `[${cell.map(inner).join(', ')}]`;
  const table = asTable(cell);
  if (!table) return '';
  const rows = table.rows.map((row) => row.map(inner).join(': '));
  return table.form === cell.form ? rows.join('; ') : `[${rows.join(', ')}]`;
}

/** Rounds to 12 significant digits, but keeps the whole part and, below 10^11, four decimals. */
function rounded(value: number): string {
  if (Number.isInteger(value)) return String(value);
  const wholeDigits = Math.trunc(Math.abs(value)).toString().length;
  // A double has 15 reliable digits. Beyond them, rounding could only remove cents.
  if (wholeDigits > 11) return String(value);
  return String(Number(value.toPrecision(Math.max(12, wholeDigits + 4))));
}

/** Returns the shortest decimal that is the same 32-bit FLOAT: 10.1 for 10.100000381469727. */
function shortestFloat(value: number): string {
  if (Number.isInteger(value)) return String(value);
  const candidates = [6, 7, 8, 9].map((digits) => Number(value.toPrecision(digits)));
  return String(candidates.find((short) => Math.fround(short) === value) ?? value);
}

/** Returns a cell's exact text, for copying and export. */
export const cellText = (cell: Cell | undefined, type = ''): string =>
  textOf(cell, type.startsWith('FLOAT') ? shortestFloat : String);

/** Returns a cell's text for display, without floating-point noise. DECIMAL and large LONG values arrive as text and stay exact. */
export const displayText = (cell: Cell | undefined, type = ''): string =>
  textOf(cell, type.startsWith('FLOAT') ? shortestFloat : rounded);
