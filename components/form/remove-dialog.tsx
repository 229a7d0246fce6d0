'use client';

import type { ReactNode } from 'react';
import { ConfirmDialog } from '@/components/ui/confirm-dialog';
import { ErrorNotice } from '@/components/ui/error-notice';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { type Action, useAction } from './use-action';

interface Props {
  /** The item to remove. The dialog is open while this is set. */
  row: { id: string } | undefined;
  remove: Action<{ id: string }, unknown>;
  title: Text;
  action?: Text;
  kind?: 'danger' | 'primary';
  success: Text;
  /** Called after success and when the user cancels. */
  onClose: () => void;
  onRemoved?: () => void;
  children: ReactNode;
}

const standard: Text = { en: 'Remove', zh: '删除' };

/** Confirms removing a row, and stays open with the error if the removal fails. */
export function RemoveDialog({
  row,
  remove,
  title,
  action = standard,
  kind,
  success,
  onClose,
  onRemoved,
  children,
}: Props) {
  const t = useT();
  const { run, busy, error, clear } = useAction(remove, {
    done: () => {
      onClose();
      onRemoved?.();
    },
    success,
  });
  return (
    <ConfirmDialog
      open={row !== undefined}
      onClose={() => {
        clear();
        onClose();
      }}
      onConfirm={() => row && run({ id: row.id })}
      kind={kind}
      busy={busy}
      title={t(title)}
      action={t(action)}
    >
      {children}
      <ErrorNotice error={error} />
    </ConfirmDialog>
  );
}
