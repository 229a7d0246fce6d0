'use client';

import { FindingList } from '@/components/ui/finding-list';
import { Panel } from '@/components/ui/panel';
import type { ConfigReview } from '@/lib/cluster/revisions/types';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { mergeFindings } from '@/lib/core/findings/merge-findings';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';

/** Returns the findings that the edits cause. */
export const introducedBy = ({ findings, existing }: ConfigReview): Finding[] =>
  findings.filter((_, at) => !existing?.includes(at));

export function NewFindings({ review }: { review: ConfigReview }) {
  const t = useT();
  const all = introducedBy(review);
  // The warnings of a change without errors are among the review's own notes.
  const findings = all.some(forbids) ? all : all.filter(({ severity }) => severity === 'info');
  if (findings.length === 0) return null;
  return (
    <Panel title={t({ en: 'New findings', zh: '本次修改引入的问题' })}>
      <FindingList brief findings={mergeFindings(findings)} />
    </Panel>
  );
}

/** Folds away what the configuration had before the edits. */
export function ExistingFindings({ review }: { review: ConfigReview }) {
  const t = useT();
  const findings = review.findings.filter((_, at) => review.existing?.includes(at));
  const errors = findings.filter(({ severity }) => severity === 'error').length;
  if (findings.length === 0) return null;
  return (
    <details>
      <summary className="cursor-pointer text-muted">
        {t({
          en: `${counted(findings.length, 'finding')} from before this change`,
          zh: `修改前已有的 ${findings.length} 项检查结果`,
        })}
        {errors > 0 ? (
          <span className="text-failed">
            {t({ en: `, including ${counted(errors, 'error')}`, zh: `，其中有 ${errors} 个错误` })}
          </span>
        ) : null}
      </summary>
      <FindingList findings={findings} />
    </details>
  );
}
