'use client';

import { useEffect, useRef } from 'react';
import { Table, Td, Th } from '@/components/ui/table';
import { useT } from '@/lib/core/i18n/client';
import { cellText, type DdbTable, displayText } from '@/lib/workspace/query/as-table';
import { isNumeric } from '@/lib/workspace/query/chart';

/**
 * Puts the exact values into the selected cells while the browser copies them, so that it still lays out
 * the text and HTML itself. A cell with only some of its characters selected is copied as shown.
 */
function copyExact(body: HTMLElement | null): void {
  const selection = document.getSelection();
  if (!body || !selection) return;
  const ranges = Array.from({ length: selection.rangeCount }, (_, i) => selection.getRangeAt(i));
  for (const cell of body.querySelectorAll<HTMLElement>('td[title]')) {
    const text = cell.firstChild as Text;
    const shown = text.data;
    if (!ranges.some((range) => range.isPointInRange(text, 0) && range.isPointInRange(text, shown.length)))
      continue;
    // Assigning `data` would collapse the selection. Inserting first and then deleting keeps it.
    const replace = (value: string) => {
      const { length } = text;
      text.insertData(0, value);
      text.deleteData(value.length, length);
    };
    replace(cell.title);
    setTimeout(() => text.data === cell.title && replace(shown));
  }
}

/** The rows of a result. Tooltips show each column's type and the exact value of a rounded number. */
export function ResultTable({ table }: { table: DdbTable }) {
  const t = useT();
  const body = useRef<HTMLTableSectionElement>(null);
  useEffect(() => {
    // On the document, because a selection can start outside the table.
    const onCopy = () => copyExact(body.current);
    document.addEventListener('copy', onCopy);
    return () => document.removeEventListener('copy', onCopy);
  }, []);
  const aside = table.columns.map(({ type }) => (isNumeric(type) ? 'text-right' : ''));
  return (
    <Table label={t({ en: 'Result', zh: '查询结果' })}>
      <thead>
        <tr>
          {table.columns.map((column, j) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: two columns of a matrix may have the same label
            <Th key={j} title={column.type} className={aside[j]}>
              {column.name}
            </Th>
          ))}
        </tr>
      </thead>
      <tbody ref={body}>
        {table.rows.map((row, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: rows of a result have no identity but their place
          <tr key={table.offset + i}>
            {row.map((cell, j) => {
              const type = table.columns[j]?.type;
              const shown = displayText(cell, type);
              const exact = cellText(cell, type);
              const title = shown === exact ? undefined : exact;
              return (
                // biome-ignore lint/suspicious/noArrayIndexKey: as above
                <Td key={j} title={title} className={`whitespace-pre font-mono text-xs ${aside[j]}`}>
                  {shown}
                </Td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </Table>
  );
}
