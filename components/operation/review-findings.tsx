'use client';

import type { ComponentProps } from 'react';
import { FindingList } from '@/components/ui/finding-list';
import { useT } from '@/lib/i18n/client';
import { splitRepeats } from '@/lib/repeated-findings';

/** The findings of a review. Notes that repeat for each node are folded, so that the confirmation stays in view. */
export function ReviewFindings({ findings, ...props }: ComponentProps<typeof FindingList>) {
  const t = useT();
  const { shown, repeats } = splitRepeats(findings);
  const nodes = [...new Set(repeats.map(({ alias }) => alias))];
  return (
    <>
      <FindingList findings={shown} {...props} />
      {repeats.length > 0 ? (
        <details>
          <summary className="cursor-pointer px-4 text-[13px] text-muted">
            {t({
              en: `Similar findings for other nodes: ${nodes.join(', ')}`,
              zh: `其他节点的同类检查结果：${nodes.join('、')}`,
            })}
          </summary>
          <FindingList findings={repeats} />
        </details>
      ) : null}
    </>
  );
}
