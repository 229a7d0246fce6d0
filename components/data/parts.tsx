'use client';

import type { ReactNode } from 'react';
import { Button } from '@/components/ui/button';
import { Notice } from '@/components/ui/notice';
import { Td } from '@/components/ui/table';
import type { DataList } from '@/lib/data/types';
import type { Shown } from '@/lib/format/figures';
import { useT } from '@/lib/i18n/client';

/** A number in a table, with its exact value in the hover text. */
export function Figure({ shown, meanwhile = '—' }: { shown: Shown; meanwhile?: ReactNode }) {
  return (
    <Td className="whitespace-nowrap text-right tabular-nums" title={shown?.full}>
      {shown ? String(shown.short) : <span className="text-muted">{meanwhile}</span>}
    </Td>
  );
}

/** Nodes that did not tell what they hold. */
export function Missed({ missed }: Pick<DataList, 'missed'>) {
  const t = useT();
  if (missed.length === 0) return null;
  return (
    <Notice
      kind="warning"
      title={t({ en: 'Sizes exclude replicas on these nodes', zh: '占用空间不含以下节点上的副本' })}
    >
      <ul>
        {missed.map(({ node, why }) => (
          <li key={node}>{t({ en: `${node}: ${why.en}`, zh: `${node}：${why.zh}` })}</li>
        ))}
      </ul>
    </Notice>
  );
}

/** Which rows of how many are shown, and the way to the others. */
export function Pager(props: {
  offset: number;
  shown: number;
  total: number;
  size: number;
  onGo: (offset: number) => void;
}) {
  const { offset, shown, total, size, onGo } = props;
  const t = useT();
  const to = offset + shown;
  const from = total === 0 ? 0 : offset + 1;
  if (total <= size && offset === 0) return null;
  return (
    <p className="flex items-center gap-3 px-4 py-2 text-[13px] text-muted">
      {t({ en: `${from}–${to} of ${total}`, zh: `第 ${from}–${to} 项，共 ${total} 项` })}
      <Button
        small
        blocked={offset === 0 && t({ en: 'This is the first page.', zh: '已是第一页。' })}
        onClick={() => onGo(Math.max(0, offset - size))}
      >
        {t({ en: 'Previous', zh: '上一页' })}
      </Button>
      <Button
        small
        blocked={to >= total && t({ en: 'This is the last page.', zh: '已是最后一页。' })}
        onClick={() => onGo(to)}
      >
        {t({ en: 'Next', zh: '下一页' })}
      </Button>
    </p>
  );
}
