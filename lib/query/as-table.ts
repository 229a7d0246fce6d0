import type { Cell, DdbTable, DdbValue } from '@/lib/dolphindb/value';

export type { DdbTable, DdbValue };

const untyped = (name: string) => ({ name, type: '' });

function tableOf(columns: DdbTable['columns'], rows: Cell[][], part = { offset: 0, total: 1 }): DdbTable {
  return { form: 'table', columns, rows, offset: part.offset, total: part.total };
}

/** Gives any result as rows and columns, with the part that it is of the whole; undefined for what has nothing to show. */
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

/** Gives a cell as text; empty for NULL. */
export function cellText(cell: Cell | undefined): string {
  if (cell === null || cell === undefined) return '';
  if (typeof cell !== 'object') return String(cell);
  if (Array.isArray(cell)) return `[${cell.map(cellText).join(', ')}]`;
  const table = asTable(cell);
  if (!table) return '';
  const rows = table.rows.map((row) => row.map(cellText).join(': '));
  return table.form === cell.form ? rows.join('; ') : `[${rows.join(', ')}]`;
}
