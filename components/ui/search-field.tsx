'use client';

import { Search } from 'lucide-react';
import type { ReactNode } from 'react';

interface Props {
  value: string;
  onChange: (value: string) => void;
  label: string;
}

export function SearchField({ value, onChange, label }: Props): ReactNode {
  return (
    <span className="relative max-w-full">
      <Search aria-hidden className="-translate-y-1/2 absolute top-1/2 left-2 size-4 text-muted" />
      <input
        type="search"
        className="h-7 w-64 max-w-full scroll-mt-28 rounded border border-line-strong bg-panel pr-2 pl-7 font-normal font-sans text-sm text-ink placeholder:text-muted"
        aria-label={label}
        placeholder={label}
        value={value}
        onChange={(event) => onChange(event.target.value)}
        // It filters as you type, and must not send a form that holds the list.
        onKeyDown={(event) => event.key === 'Enter' && event.preventDefault()}
      />
    </span>
  );
}
