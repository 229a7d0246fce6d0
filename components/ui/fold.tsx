'use client';

import type { ReactNode } from 'react';

interface Props {
  title: string;
  /** What is inside. */
  hint?: string | undefined;
  open?: boolean;
  children: ReactNode;
}

/** Holds what few people need. A form opens it to show an error inside. */
export function Fold({ title, hint, open, children }: Props): ReactNode {
  return (
    <details open={open}>
      <summary className="py-0.5">
        <span className="font-medium">{title}</span>
        {hint ? <span className="ml-2 text-sm text-muted">{hint}</span> : null}
      </summary>
      <div className="flex flex-col gap-3 pt-2">{children}</div>
    </details>
  );
}
