'use client';

import type { ReactNode } from 'react';
import { TextField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';

interface Props {
  value: string;
  onChange: (note: string) => void;
  needsApproval?: boolean;
}

const forApprover = {
  en: 'A second user must approve this run before it starts, and sees your note.',
  zh: '该任务需经另一位用户批准后才会开始，审批人可以看到备注。',
};

/** A review's one note, which goes into the audit log. */
export function NoteField({ value, onChange, needsApproval }: Props): ReactNode {
  const t = useT();
  return (
    <TextField
      label={t({ en: 'Note or ticket (optional)', zh: '备注或工单号（可选）' })}
      help={needsApproval ? t(forApprover) : undefined}
      // Enter in a note must not start the run.
      onKeyDown={(event) => event.key === 'Enter' && event.preventDefault()}
      maxLength={1000}
      field="note"
      value={value}
      onChange={({ target }) => onChange(target.value)}
    />
  );
}
