'use client';

import type { ReactNode } from 'react';
import { useT } from '@/lib/core/i18n/client';
import { Button } from './button';
import { ErrorNotice, type ShownError } from './error-notice';

interface Props {
  onClose: () => void;
  /** The error from the last attempt. */
  error?: ShownError;
  /** The primary button. */
  children: ReactNode;
}

/** A dialog's error, Cancel button and primary button. */
export function DialogFooter({ onClose, error, children }: Props) {
  const t = useT();
  return (
    <>
      <ErrorNotice error={error} />
      <div data-footer className="flex justify-end gap-2">
        <Button onClick={onClose}>{t({ en: 'Cancel', zh: '取消' })}</Button>
        {children}
      </div>
    </>
  );
}
