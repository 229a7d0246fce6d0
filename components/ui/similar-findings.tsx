'use client';

import { type ReactNode, useState } from 'react';
import type { Finding } from '@/lib/core/findings/finding';
import { subjectOf } from '@/lib/core/findings/merge-findings';
import { useT } from '@/lib/core/i18n/client';

const MAX_NAMES = 12;

/** Names the subjects of the findings that are folded into a row, and opens to `children`, which lists them in full. */
export default function SimilarFindings({
  findings,
  children,
}: {
  findings: Finding[];
  children: ReactNode;
}): ReactNode {
  const t = useT();
  const [isOpen, setOpen] = useState(false);
  const subjects = [...new Set(findings.map(subjectOf))];
  const names = subjects.slice(0, MAX_NAMES);
  const more = subjects.length - names.length;
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary className="wrap-anywhere py-0.5 underline">
        {t({
          en: `Also for ${names.join(', ')}${more > 0 ? ` and ${more} more` : ''}`,
          zh: `还涉及 ${names.join('、')}${more > 0 ? ` 等（共 ${subjects.length} 个）` : ''}`,
        })}
      </summary>
      {isOpen ? children : null}
    </details>
  );
}
