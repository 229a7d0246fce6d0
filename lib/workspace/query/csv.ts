import { csvLine, csvMark, noFormula } from '@/lib/core/format/csv';
import { asTable, cellText, type DdbTable, type DdbValue } from './as-table';

/** A negative number stays a number, even when it arrives as text (LONG, DECIMAL). */
const harmless = (text: string) => (Number.isNaN(Number(text)) ? noFormula(text) : text);

export const csvHead = (columns: DdbTable['columns']): string =>
  csvMark + csvLine(columns.map(({ name }) => harmless(name)));

export const csvRows = ({ columns, rows }: Pick<DdbTable, 'columns' | 'rows'>): string =>
  rows.map((row) => csvLine(row.map((cell, i) => harmless(cellText(cell, columns[i]?.type))))).join('');

/** Returns a result as CSV, in batches of rows. `page` returns the rows from an offset. */
export function* csvOf(page: (offset: number) => DdbValue): Generator<string> {
  let table = asTable(page(0));
  if (!table) return;
  yield csvHead(table.columns);
  while (table && table.rows.length > 0) {
    yield csvRows(table);
    table = asTable(page(table.offset + table.rows.length));
  }
}
