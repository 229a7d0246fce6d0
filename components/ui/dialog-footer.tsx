'use client';

import type { ReactNode } from 'react';
import { useT } from '@/lib/core/i18n/client';
import { Button } from './button';
import { ErrorNotice, type ShownError } from './error-notice';

interface Props {
  onClose: () => void;
  /** The error from the last attempt. */
  error?: ShownError;
  /** A minor control, at the start of the row. */
  aside?: ReactNode;
  /** The primary button. */
  children: ReactNode;
}

/** A dialog's error, Cancel button and primary button. */
export function DialogFooter({ onClose, error, aside, children }: Props) {
  const t = useT();
  return (
    <>
      <ErrorNotice error={error} />
      <div data-footer className="flex justify-end gap-2">
        {aside ? (
          <div className="-order-[10000] mr-auto flex items-center gap-1 empty:hidden">{aside}</div>
        ) : null}
        <Button onClick={onClose}>{t({ en: 'Cancel', zh: '取消' })}</Button>
        {children}
      </div>
    </>
  );
}
