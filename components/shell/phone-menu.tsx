'use client';

import { type ReactNode, useEffect, useState } from 'react';
import { buttonClass } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';

/** Folds its children behind a button on a phone. A link or Escape folds them again. */
export function PhoneMenu({ label, children }: { label: string; children: ReactNode }) {
  const [open, setOpen] = useState(false);
  useEffect(() => {
    if (!open) return;
    const listeners = new AbortController();
    const { signal } = listeners;
    document.addEventListener('click', ({ target }) => (target as Element).closest('a') && setOpen(false), {
      signal,
    });
    document.addEventListener('keydown', ({ key }) => key === 'Escape' && setOpen(false), { signal });
    return () => listeners.abort();
  }, [open]);
  return (
    <>
      <button
        type="button"
        aria-expanded={open}
        aria-controls="menu"
        onClick={() => setOpen(!open)}
        className={cx(buttonClass('quiet'), 'my-0.5 mr-2 aria-expanded:bg-raised md:hidden')}
      >
        {label}
      </button>
      <div
        id="menu"
        className={cx(
          'flex w-full grow flex-col justify-between gap-3 max-md:pb-2',
          !open && 'max-md:hidden',
        )}
      >
        {children}
      </div>
    </>
  );
}
