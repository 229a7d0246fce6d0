import { csvLine, csvMark, noFormula } from '@/lib/core/format/csv';
import { asTable, cellText, type DdbValue } from './as-table';

/** A negative number stays a number, even when it arrives as text (LONG, DECIMAL). */
const harmless = (text: string) => (Number.isNaN(Number(text)) ? noFormula(text) : text);

/** Returns a result as CSV, in batches of rows. `page` returns the rows from an offset. */
export function* csvOf(page: (offset: number) => DdbValue): Generator<string> {
  let table = asTable(page(0));
  if (!table) return;
  const { columns } = table;
  yield csvMark + csvLine(columns.map(({ name }) => harmless(name)));
  while (table && table.rows.length > 0) {
    yield table.rows
      .map((row) => csvLine(row.map((cell, i) => harmless(cellText(cell, columns[i]?.type)))))
      .join('');
    table = asTable(page(table.offset + table.rows.length));
  }
}
