'use client';

import { Button } from '@/components/ui/button';
import { toggled } from '@/components/ui/toggled';
import { useT } from '@/lib/core/i18n/client';
import { columnNotes } from '@/lib/monitoring/overview/column-notes';
import type { ColumnId, NodeColumn } from '@/lib/monitoring/overview/columns';

export interface ColumnChoiceProps {
  offered: NodeColumn[];
  lacking: NodeColumn[];
  hidden: ColumnId[];
  onChange: (hidden: ColumnId[]) => void;
}

/** Selects the visible columns, and lists those that the cluster's version does not support. */
export default function ColumnChoice({ offered, lacking, hidden, onChange }: ColumnChoiceProps) {
  const t = useT();
  const choices = offered.filter(({ id }) => id !== 'name');
  return (
    <>
      <Button small kind="quiet" className="float-right" onClick={() => onChange([])}>
        {t({ en: 'Show all', zh: '全部显示' })}
      </Button>
      <fieldset className="min-w-0">
        <legend className="mb-1 font-medium">{t({ en: 'Columns shown', zh: '显示的列' })}</legend>
        {choices.map(({ id, head }) => (
          <label key={id} className="flex min-w-0 items-baseline gap-2 rounded px-1 py-0.5 hover:bg-raised">
            <input
              type="checkbox"
              checked={!hidden.includes(id)}
              onChange={() => onChange(toggled(hidden, id))}
            />
            <span className="whitespace-nowrap">{t(head)}</span>
            <span className="text-xs text-muted">{t(columnNotes[id])}</span>
          </label>
        ))}
      </fieldset>
      {lacking.length > 0 ? (
        <p className="mt-2 border-line border-t pt-2 text-sm text-muted">
          {t({ en: 'This DolphinDB version does not report: ', zh: '当前服务器版本不提供：' })}
          {lacking.map(({ head }) => t(head)).join(', ')}
        </p>
      ) : null}
    </>
  );
}
