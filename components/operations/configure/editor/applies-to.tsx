'use client';

import { useId } from 'react';
import { Badge } from '@/components/ui/badge';
import { useT } from '@/lib/core/i18n/client';
import type { NodeRow } from '@/lib/core/topology/node-rows';

/** The nodes that a line applies to, listed on hover and focus. Notes where another line overrides it. */
export function AppliesTo({ row, total }: { row: NodeRow; total: number }) {
  const t = useT();
  const id = useId();
  const { matches, shadowed } = row;
  if (matches.length === 0)
    return <Badge tone="attention">{t({ en: 'matches no node', zh: '未匹配任何节点' })}</Badge>;
  // The qualifier already says it all.
  if (shadowed.length === 0 && ['', matches[0]].includes(row.qualifier)) return null;
  const lost = new Map(shadowed.map(({ alias, line }) => [alias, line]));
  const count = matches.length - shadowed.length;
  return (
    <span className="group relative text-xs text-muted">
      <button type="button" aria-describedby={id} className="min-h-6 text-left underline decoration-dotted">
        {count === 0 ? (
          <Badge tone="attention">{t({ en: 'never applies', zh: '全部被覆盖' })}</Badge>
        ) : (
          t({ en: `${count} of ${total} nodes`, zh: `${count} / ${total} 个节点` })
        )}
      </button>
      <span
        id={id}
        role="tooltip"
        className="hidden absolute top-full left-0 z-20 max-h-64 w-60 overflow-auto rounded border border-line bg-panel p-2 text-sm shadow group-focus-within:block group-hover:block"
      >
        {matches.map((alias) => (
          <span key={alias} className="block">
            <span className="font-mono">{alias}</span>
            {lost.has(alias) ? (
              <span className="text-attention">
                {' '}
                {t({ en: `line ${lost.get(alias)} wins`, zh: `以第 ${lost.get(alias)} 行为准` })}
              </span>
            ) : null}
          </span>
        ))}
      </span>
    </span>
  );
}
