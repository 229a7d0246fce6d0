'use client';

import type { ComponentProps, ReactNode } from 'react';
import { TextField } from '@/components/ui/field';

type Props = Omit<ComponentProps<typeof TextField>, 'label'> & { needsApproval?: boolean };

const forApprover = {
  en: 'A second user must approve this run before it starts, and sees your note.',
  zh: '该任务需经另一位用户批准后才会开始，审批人可以看到备注。',
};

/** A review's one note, which goes into the audit log. */
export function NoteField({ needsApproval, ...field }: Props): ReactNode {
  return (
    <TextField
      label={{ en: 'Note or ticket (optional)', zh: '备注或工单号（可选）' }}
      help={needsApproval ? forApprover : undefined}
      // Enter in a note must not start the run.
      onKeyDown={(event) => event.key === 'Enter' && event.preventDefault()}
      {...field}
    />
  );
}
