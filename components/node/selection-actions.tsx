'use client';

import { NodeActions } from '@/components/operate/node-actions';
import { Button } from '@/components/ui/button';
import { useT } from '@/lib/core/i18n/client';
import type { NodeStatus } from '@/lib/monitoring/status/types';

interface Props {
  clusterId: string;
  selected: NodeStatus[];
  /** Selected nodes that the filters hide. */
  hidden: number;
  onClear: () => void;
}

/** Replaces the filter counts while nodes are selected. */
export function SelectionActions({ clusterId, selected, hidden, onClear }: Props) {
  const t = useT();
  return (
    <section
      aria-label={t({ en: 'Selection', zh: '选择' })}
      data-phone={selected.length === 0 ? 'hidden' : undefined}
      className="flex flex-wrap items-center gap-2 border-line border-b bg-raised px-3 py-1.5"
    >
      <span aria-live="polite" className="text-[13px]">
        {t({ en: `${selected.length} selected`, zh: `已选择 ${selected.length} 个` })}
        {hidden > 0 ? t({ en: ` (${hidden} not shown)`, zh: `（其中 ${hidden} 个未显示）` }) : ''}
      </span>
      <NodeActions clusterId={clusterId} selected={selected} />
      <Button
        small
        kind="quiet"
        blocked={selected.length === 0 && t({ en: 'Nothing is selected.', zh: '尚未选择节点。' })}
        onClick={onClear}
      >
        {t({ en: 'Clear selection', zh: '取消选择' })}
      </Button>
    </section>
  );
}
