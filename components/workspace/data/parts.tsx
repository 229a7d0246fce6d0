'use client';

import type { ReactNode } from 'react';
import { Notice } from '@/components/ui/notice';
import { PageButtons, type Paging } from '@/components/ui/page-buttons';
import { useShortList } from '@/components/ui/short-list';
import { Td } from '@/components/ui/table';
import type { Shown } from '@/lib/core/format/figures';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { DataList } from '@/lib/workspace/data/types';

/** A number in a table, with its exact value in the hover text. */
export function Figure({ shown, meanwhile = '—' }: { shown: Shown; meanwhile?: ReactNode }) {
  return (
    <Td className="whitespace-nowrap text-right tabular-nums" title={shown?.full}>
      {shown ? String(shown.short) : <span className="text-muted">{meanwhile}</span>}
    </Td>
  );
}

const withoutSizes: Text = {
  en: 'These nodes did not report what they store, so the sizes shown exclude their data',
  zh: '以下节点未返回存储信息，所示占用空间不含这些节点上的数据',
};

/** Nodes that did not report their data. */
export function Missed({ missed, title = withoutSizes }: Pick<DataList, 'missed'> & { title?: Text }) {
  const t = useT();
  const { shown, footer } = useShortList(missed, { size: 4 });
  if (missed.length === 0) return null;
  return (
    <Notice kind="warning" title={t(title)}>
      <ul>
        {shown.map(({ node, why }) => (
          <li key={node}>{t({ en: `${node}: ${why.en}`, zh: `${node}：${why.zh}` })}</li>
        ))}
      </ul>
      {footer}
    </Notice>
  );
}

/** Shows the range of visible rows and the total, with paging buttons. */
export function Pager(props: Paging) {
  const { offset, shown, total, size } = props;
  const t = useT();
  const to = offset + shown;
  const from = total === 0 ? 0 : offset + 1;
  if (total <= size && offset === 0) return null;
  return (
    <p className="flex items-center gap-3 px-4 py-2 text-sm text-muted">
      {t({ en: `${from}–${to} of ${total}`, zh: `第 ${from}–${to} 项，共 ${total} 项` })}
      <PageButtons {...props} />
    </p>
  );
}
