import { visible } from '@/lib/core/show';
import type { Cell } from '@/lib/protocols/dolphindb/value';
import { cellText, displayText } from '@/lib/workspace/query/as-table';
import { csvHead, csvRows } from '@/lib/workspace/query/csv';
import type { ScriptHead } from '@/lib/workspace/query/one-script';
import { escapeControls, printable } from '../../printable';
import { aligned, type Output } from '../output';

// Results bypass `Output`, which would mask data that looks like a secret parameter.

/** Converts batches of rows to the parts of standard output. */
type Format = (head: ScriptHead, batches: AsyncIterable<Cell[][]>, out: Output) => AsyncGenerator<string>;

const TABLE_ROWS = 1000;
/** Line breaks and tabs are data in CSV. */
const CONTROLS = /\r(?!\n)|[^\P{Cc}\t\r\n]|\p{Bidi_Control}/gu;

export const asText: Format = async function* ({ form, columns, total }, batches, out) {
  let rows: Cell[][] = [];
  for await (const batch of batches) {
    rows = rows.concat(batch).slice(0, TABLE_ROWS);
    if (rows.length === TABLE_ROWS) break;
  }
  const texts = rows.map((row) =>
    row.map((cell, at) => (cell === null ? 'NULL' : displayText(cell, columns[at]?.type))),
  );
  if (form === 'scalar') yield `${printable(texts.join())}\n`;
  else if (columns.length > 0) yield `${aligned([columns.map(({ name }) => name), ...texts]).join('\n')}\n`;
  if (rows.length < total)
    out.progress({
      en: `Showing the first ${rows.length} of ${total} rows. --csv and --json give all rows.`,
      zh: `共 ${total} 行，仅显示前 ${rows.length} 行。--csv 和 --json 可输出全部行。`,
    });
};

export const asCsv: Format = async function* ({ columns }, batches, out) {
  let isEscaped = false;
  const safe = (text: string): string =>
    text.replace(CONTROLS, (found) => {
      isEscaped = true;
      return visible(found);
    });
  if (columns.length > 0) yield safe(csvHead(columns));
  for await (const rows of batches) yield safe(csvRows({ columns, rows }));
  if (isEscaped)
    out.progress({
      en: 'Control characters are written as \\u{…}. --json gives the exact text.',
      zh: '控制字符已写成 \\u{…}。--json 可输出原始文本。',
    });
};

/** A FLOAT arrives widened, such as 10.100000381469727 for 10.1. */
function narrowed(cell: Cell, type = ''): Cell {
  if (!type.startsWith('FLOAT')) return cell;
  if (Array.isArray(cell)) return cell.map((item) => narrowed(item, type));
  return typeof cell === 'number' ? Number(cellText(cell, type)) : cell;
}

/** One document with a row on each line, written as the rows arrive. */
export const asJson: Format = async function* (head, batches) {
  yield escapeControls(`${JSON.stringify(head).slice(0, -1)},"rows":[`);
  let before = '\n';
  for await (const rows of batches) {
    const lines = rows.map((row) =>
      JSON.stringify(row.map((cell, at) => narrowed(cell, head.columns[at]?.type))),
    );
    yield escapeControls(before + lines.join(',\n'));
    before = ',\n';
  }
  yield '\n]}\n';
};
