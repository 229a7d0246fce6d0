'use client';

import type { ReactNode } from 'react';
import { Badge } from '@/components/ui/badge';
import { FoldRow } from '@/components/ui/fold-row';
import { useShortList } from '@/components/ui/short-list';
import { Table } from '@/components/ui/table';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';

export interface ListProps {
  now: number;
  isFiltered: boolean;
}

interface Props<R> {
  title: Text;
  heads: Text[];
  rows: R[];
  /** The text shown when there are no rows. */
  none: Text;
  children: (row: R) => ReactNode;
}

/** A table that initially shows only its first rows. */
export function ActivityTable<R>({ title, heads, rows, none, children }: Props<R>): ReactNode {
  const t = useT();
  const { shown, footer } = useShortList(rows, { size: 8 });
  if (rows.length === 0) return <p className="px-4 py-3 text-muted">{t(none)}</p>;
  return (
    <>
      <Table stack wide label={t(title)} heads={heads.map(t)}>
        {shown.map(children)}
      </Table>
      {footer}
    </>
  );
}

/** An `ActivityTable` behind one line with its counts. */
export function FoldedTable<R>({
  failed = 0,
  isFiltered,
  ...table
}: Props<R> & { failed?: number; isFiltered: boolean }): ReactNode {
  const t = useT();
  const { title, rows } = table;
  return (
    <FoldRow
      title={t(title)}
      open={isFiltered && rows.length > 0}
      hint={
        <>
          {rows.length}{' '}
          {failed > 0 ? (
            <Badge tone="failed">{t({ en: `${failed} failed`, zh: `${failed} 个失败` })}</Badge>
          ) : null}
        </>
      }
    >
      <ActivityTable {...table} />
    </FoldRow>
  );
}

/** A whole query or message. */
export function FullText({ text }: { text: string }): ReactNode {
  return <pre className="wrap-anywhere whitespace-pre-wrap font-mono text-xs">{text}</pre>;
}
