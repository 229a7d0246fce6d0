import type { ReactNode } from 'react';

/** A name and its value, inside a `dl`. */
export function Fact({ name, children }: { name: string; children: ReactNode }) {
  return (
    <div className="flex items-center gap-1.5">
      <dt className="whitespace-nowrap text-sm text-muted">{name}</dt>
      <dd className="flex min-w-0 items-center gap-x-1.5 max-md:flex-wrap">{children}</dd>
    </div>
  );
}
