'use client';

import type { ReactNode } from 'react';
import { Button } from '@/components/ui/button';
import { Dialog } from '@/components/ui/dialog';
import { DialogFooter } from '@/components/ui/dialog-footer';
import { FindingList } from '@/components/ui/finding-list';
import { Form, type FormBinding } from '@/components/ui/form';
import type { Finding } from '@/lib/core/findings/finding';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { NodeChange } from '@/lib/core/topology/change-nodes';
import type { SetupView } from '@/lib/operations/scaling/schemas';

/** Props of the dialogs that add to the pending change. */
export interface NodeChangeProps {
  view: SetupView;
  nodeChange: NodeChange;
  onClose: () => void;
  onChange: (nodeChange: NodeChange) => void;
}

interface Props {
  title: Text;
  form: FormBinding;
  /** Those that no field shows. */
  findings: Finding[];
  /** Why it cannot be added yet. */
  why: Text | false | undefined;
  onAdd: () => void;
  onClose: () => void;
  children: ReactNode;
}

/** Dialog for one part of a change, with live findings. Mount it to open it. */
export function NodeChangeDialog({ title, form, findings, why, onAdd, onClose, children }: Props) {
  const t = useT();
  return (
    <Dialog open wide onClose={onClose} title={t(title)}>
      <Form form={form} className="flex flex-col gap-4" onSubmit={onAdd}>
        {children}
        <div aria-live="polite">
          <FindingList findings={findings} />
        </div>
        <DialogFooter onClose={onClose}>
          <Button type="submit" kind="primary" blocked={why && t(why)}>
            {t({ en: 'Add to pending changes', zh: '加入变更' })}
          </Button>
        </DialogFooter>
      </Form>
    </Dialog>
  );
}
