'use client';

import { ChevronRight } from 'lucide-react';
import { Badge } from '@/components/ui/badge';
import { FindingList } from '@/components/ui/finding-list';
import type { Finding } from '@/lib/core/findings/finding';
import { mergeFindings } from '@/lib/core/findings/merge-findings';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import { useConfig } from './config-provider';
import { useReview } from './use-review';

/** Findings for the pending edits, updated while typing. They never unfold by themselves, which would move the field. */
export function LiveFindings({ of }: { of: (finding: Finding) => boolean }) {
  const t = useT();
  const { mayEdit } = useConfig();
  const { review, checking, failed } = useReview();
  if (!mayEdit) return null;
  const findings = mergeFindings(review?.findings.filter(of) ?? []);
  const errors = findings.filter((f) => f.severity === 'error').length;
  const warnings = findings.filter((f) => f.severity === 'warning').length;
  const notes = findings.length - errors - warnings;
  return (
    <details className="group rounded border border-line bg-panel">
      <summary className="flex cursor-pointer items-center gap-2 px-4 py-1.5" aria-live="polite">
        <ChevronRight aria-hidden className="size-4 text-muted group-open:rotate-90" />
        <span className="font-semibold">{t({ en: 'Findings', zh: '检查结果' })}</span>
        {failed ? (
          <Badge tone="attention">{t({ en: 'check failed', zh: '无法检查' })}</Badge>
        ) : checking ? (
          <Badge tone="starting">{t({ en: 'checking', zh: '检查中' })}</Badge>
        ) : errors > 0 ? (
          <Badge tone="failed">{t({ en: `${counted(errors, 'error')}`, zh: `${errors} 个错误` })}</Badge>
        ) : (
          <Badge tone="running">{t({ en: 'no errors', zh: '无错误' })}</Badge>
        )}
        {warnings > 0 ? (
          <Badge tone="attention">{t({ en: counted(warnings, 'warning'), zh: `${warnings} 个警告` })}</Badge>
        ) : null}
        {notes > 0 ? (
          <Badge tone="plain">{t({ en: counted(notes, 'note'), zh: `${notes} 条提示` })}</Badge>
        ) : null}
      </summary>
      {findings.length > 0 ? (
        <div className="max-h-72 overflow-auto border-line border-t">
          <FindingList findings={findings} />
        </div>
      ) : checking ? null : (
        <p className="px-4 pb-2 text-sm text-muted">{t({ en: 'No issues found.', zh: '没有问题。' })}</p>
      )}
    </details>
  );
}
