'use client';

import { ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { Badge, type Tone } from '@/components/ui/badge';
import { type Finding, isQuestion, type Severity } from '@/lib/core/findings/finding';
import type { MergedFinding } from '@/lib/core/findings/merge-findings';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { Button } from './button';
import { CodeLink } from './code-link';
import { useHostLabel } from './host-names';
import { lazily } from './lazily';

const SimilarFindings = lazily(() => import('./similar-findings'));

const severities: Record<Severity, { tone: Tone; text: Text }> = {
  error: { tone: 'failed', text: { en: 'error', zh: '错误' } },
  warning: { tone: 'attention', text: { en: 'warning', zh: '警告' } },
  info: { tone: 'plain', text: { en: 'note', zh: '提示' } },
};

export function SeverityBadge({ severity }: { severity: Severity }): ReactNode {
  const t = useT();
  return <Badge tone={severities[severity].tone}>{t(severities[severity].text)}</Badge>;
}

const fixIt: Text = { en: 'Fix it', zh: '一键处理' };

/** Links only DolphinDB's documentation, because other text can come from a host. */
function withLinks(text: string): ReactNode[] {
  return text.split(/(https:\/\/docs\.dolphindb\.(?:cn|com)\/[\w./-]+)/).map((part, at) =>
    at % 2 ? (
      <a key={part} href={part} target="_blank" className="underline" rel="noreferrer">
        {part}
      </a>
    ) : (
      part
    ),
  );
}

interface Props {
  findings: MergedFinding[];
  onFix?: ((finding: Finding) => void) | undefined;
  fixText?: Text | undefined;
  busy?: boolean;
  /** Warnings and notes that ask for nothing show only their message, until the user opens them. */
  brief?: boolean;
  /** Renders the buttons of a finding, where one “Fix it” is not enough. */
  buttons?: (finding: Finding) => ReactNode;
}

/** Lists findings with evidence, reason and remedy. `onFix` adds a button to those that Deck can fix. */
export function FindingList({ findings, ...controls }: Props): ReactNode {
  const { onFix, fixText = fixIt, busy, buttons, brief } = controls;
  const t = useT();
  const labelOf = useHostLabel();
  const order: Severity[] = ['error', 'warning', 'info'];
  const sorted = [...findings].sort((a, b) => order.indexOf(a.severity) - order.indexOf(b.severity));
  return (
    <ul className="flex flex-col divide-y divide-line">
      {sorted.map((finding) => {
        const where = [
          labelOf(finding.host),
          finding.alias,
          finding.file && finding.line ? `${finding.file}:${finding.line}` : finding.file,
        ]
          .filter(Boolean)
          .join(' · ');
        const message = (
          <span className="block min-w-0 whitespace-pre-line break-words">{t(finding.message)}</span>
        );
        const more = (
          <>
            {finding.seen ? (
              <p className="whitespace-pre-line wrap-anywhere font-mono text-xs text-muted">
                {withLinks(finding.seen)}
              </p>
            ) : null}
            {finding.why ? <p className="text-sm text-muted">{t(finding.why)}</p> : null}
            {finding.remedy ? <p className="whitespace-pre-line text-sm">→ {t(finding.remedy)}</p> : null}
            <p className="font-mono text-xs text-muted">
              <CodeLink code={finding.rule} />
              {where ? ` · ${where}` : ''}
            </p>
          </>
        );
        return (
          <li
            key={`${finding.rule}|${where}|${finding.message.en}|${finding.seen}`}
            className="flex gap-x-3 gap-y-1 px-4 py-2 flex-wrap"
          >
            <div className="w-22 shrink-0">
              <SeverityBadge severity={finding.severity} />
            </div>
            <div className="min-w-0 flex-1 basis-72">
              {brief && finding.severity !== 'error' && !isQuestion(finding) ? (
                <details data-finding className="group/finding">
                  <summary className="flex min-h-6 items-start justify-between gap-2">
                    {message}
                    <ChevronRight
                      aria-hidden
                      className="mt-1 size-4 shrink-0 text-muted group-open/finding:rotate-90"
                    />
                  </summary>
                  {more}
                </details>
              ) : (
                <>
                  {message}
                  {more}
                </>
              )}
              {finding.similar ? (
                <SimilarFindings findings={finding.similar}>
                  <FindingList findings={finding.similar} {...controls} />
                </SimilarFindings>
              ) : null}
            </div>
            {buttons?.(finding)}
            {finding.fix && onFix ? (
              <Button small busy={busy} onClick={() => onFix(finding)}>
                {t(fixText)}
              </Button>
            ) : null}
          </li>
        );
      })}
    </ul>
  );
}
