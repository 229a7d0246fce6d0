'use client';

import { NodeActions } from '@/components/operations/cluster-actions/node-actions';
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

/** What can be done with the selected nodes. It appears below the table, so that no row moves under the pointer. */
export default function SelectionActions({ clusterId, selected, hidden, onClear }: Props) {
  const t = useT();
  return (
    <section
      aria-label={t({ en: 'Selection', zh: '选择' })}
      className="sticky bottom-0 z-10 flex flex-wrap items-center gap-2 rounded-b border-accent border-t bg-starting-ground px-3 py-2"
    >
      <span aria-live="polite" className="font-medium text-sm">
        {t({ en: `${selected.length} selected`, zh: `已选择 ${selected.length} 个` })}
        {hidden > 0 ? t({ en: ` (${hidden} not shown)`, zh: `（其中 ${hidden} 个未显示）` }) : ''}
      </span>
      <NodeActions clusterId={clusterId} selected={selected} />
      <Button small kind="quiet" onClick={onClear}>
        {t({ en: 'Clear selection', zh: '取消选择' })}
      </Button>
    </section>
  );
}
