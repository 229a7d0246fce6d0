'use client';

import { type ReactNode, useEffect, useState } from 'react';
import { lazily } from '@/components/ui/lazily';

const SearchDialog = lazily(() => import('./search-dialog'));

/** Opens the search box, also on Ctrl-K and Cmd-K. */
export function SearchButton({ children }: { children: ReactNode }) {
  /** What was typed while the dialog's code was loading. Undefined while it is closed. */
  const [typed, setTyped] = useState<string>();
  const isOpen = typed !== undefined;
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      // Autofill sends events without a key.
      const { key = '' } = event;
      const isCommand = event.ctrlKey || event.metaKey;
      if (isCommand && !event.shiftKey && !event.altKey && key.toLowerCase() === 'k') setTyped('');
      else if (isOpen && !isCommand && key.length === 1 && document.activeElement?.closest('dialog') === null)
        setTyped((before) => before + key);
      else return;
      event.preventDefault();
      event.stopPropagation();
    };
    window.addEventListener('keydown', onKey, true);
    return () => window.removeEventListener('keydown', onKey, true);
  }, [isOpen]);
  return (
    <>
      <button
        type="button"
        aria-haspopup="dialog"
        aria-keyshortcuts="Control+K Meta+K"
        onClick={() => setTyped('')}
        className="touch flex items-center justify-center gap-2 rounded border-line px-2.5 py-1.5 text-muted hover:text-ink md:border"
      >
        {children}
      </button>
      {isOpen ? <SearchDialog typed={typed} onClose={() => setTyped(undefined)} /> : null}
    </>
  );
}
