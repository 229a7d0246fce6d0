'use client';

import type { ReactNode } from 'react';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';

/** Labelled values, such as the details of an opened row. Rows without a value are left out. */
export function DetailList({ rows }: { rows: [Text, ReactNode][] }): ReactNode {
  const t = useT();
  return (
    <dl className="grid gap-x-4 gap-y-0.5 text-sm md:grid-cols-[max-content_minmax(0,1fr)]">
      {rows
        .filter(([, value]) => value)
        .map(([label, value]) => (
          <div key={label.en} className="contents">
            <dt className="text-muted">{t(label)}</dt>
            <dd className="wrap-anywhere">{value}</dd>
          </div>
        ))}
    </dl>
  );
}
