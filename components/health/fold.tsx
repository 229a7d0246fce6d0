import { ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';

/** One line of Health that opens on demand. */
export function Fold({
  title,
  open,
  children,
}: {
  title: string;
  open?: boolean;
  children: ReactNode;
}): ReactNode {
  return (
    <details open={open} className="group/fold">
      <summary className="flex items-center gap-2 px-3 py-1.5 -outline-offset-2 hover:bg-raised">
        <ChevronRight aria-hidden className="mx-0.5 size-4 shrink-0 text-muted group-open/fold:rotate-90" />
        {title}
      </summary>
      <div className="border-line border-t">{children}</div>
    </details>
  );
}
