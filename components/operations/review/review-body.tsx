'use client';

import { ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { FindingList } from '@/components/ui/finding-list';
import SimilarFindings from '@/components/ui/similar-findings';
import { type Finding, forbids, isHazard, isRoutine } from '@/lib/core/findings/finding';
import { type MergedFinding, mergeFindings } from '@/lib/core/findings/merge-findings';
import { useT } from '@/lib/core/i18n/client';
import { counted, type Text, withSentence } from '@/lib/core/text';
import type { Review } from '@/lib/operations/operation';
import { isDestructive, linesOf, sectionsOf } from '@/lib/operations/review/sections';
import { type FindingControls, HazardFields, type Ticks } from './consent-fields';
import { PlanOutline } from './plan-outline';
import { ReviewPicture } from './review-picture';
import { ReviewVerdict, SummaryLines } from './review-summary';

function Findings({ findings, ...controls }: { findings: Finding[] } & FindingControls): ReactNode {
  if (findings.length === 0) return null;
  return (
    <div className="rounded border border-line">
      <FindingList brief findings={mergeFindings(findings)} {...controls} />
    </div>
  );
}

function StatementList({ rows }: { rows: MergedFinding[] }): ReactNode {
  const t = useT();
  return (
    <ul className="list-disc whitespace-pre-line break-words pl-5">
      {rows.map((each) => (
        <li key={JSON.stringify(each)}>
          {t(withSentence(each.message, each.why))}
          {each.seen ? <p className="wrap-anywhere font-mono text-xs text-muted">{each.seen}</p> : null}
          {each.remedy && !isRoutine(each) ? <p>{t(each.remedy)}</p> : null}
          {each.similar ? (
            <SimilarFindings findings={each.similar}>
              <StatementList rows={each.similar} />
            </SimilarFindings>
          ) : null}
        </li>
      ))}
    </ul>
  );
}

function Statements({ findings, title }: { findings: Finding[]; title?: Text }): ReactNode {
  const t = useT();
  if (findings.length === 0) return null;
  return (
    <div>
      {title ? <p className="font-semibold">{t(title)}</p> : null}
      <StatementList rows={mergeFindings(findings)} />
    </div>
  );
}

interface Props {
  /** Absent while the checks run. */
  review:
    | (Pick<Review<unknown>, 'summary' | 'findings'> & Partial<Pick<Review<unknown>, 'stages'>>)
    | undefined;
  /** Absent if the reader has nothing to accept. */
  ticks?: Ticks | false | undefined;
  /** Names the hazards, where “Hazards” is not enough. */
  hazardsTitle?: Text | undefined;
  controls?: FindingControls;
  danger?: boolean | undefined;
  /** The operation's own account of what changes. It stays mounted while the checks run. */
  children?: ReactNode;
  /** The operation's own part of the details. */
  details?: ReactNode;
  /** Small buttons beside the details. */
  tools?: ReactNode;
}

/** A review in the order of the decision: the verdict, the hazards, and what changes. The rest is folded. */
export function ReviewBody(props: Props): ReactNode {
  const { review, ticks, hazardsTitle, controls, children, details, tools } = props;
  const t = useT();
  const { summary, findings = [], stages = [] } = review ?? {};
  const { blockers, hazards, warnings, changes, consequences, folded } = sectionsOf(findings, summary);
  const isBlocked = findings.some(forbids);
  const danger = props.danger || isDestructive(summary);
  const lines = summary ? linesOf(summary, danger) : { shown: [], folded: [] };
  const notes = folded.filter((each) => !isRoutine(each));
  const count = mergeFindings(notes).length;
  const hasDetails = review && (summary || details || notes.length + stages.length > 0);
  return (
    <>
      <ReviewVerdict summary={summary} isRisky={danger} hasHazards={hazards.length > 0} />
      {isBlocked ? (
        <Findings
          findings={[...blockers, ...hazards.filter(isHazard).filter(({ accept }) => accept !== 'answer')]}
          {...controls}
        />
      ) : (
        <HazardFields hazards={hazards} ticks={ticks} title={hazardsTitle} {...controls} />
      )}
      <Findings findings={warnings} {...controls} />
      <SummaryLines lines={lines.shown} />
      <Statements findings={changes} />
      {children}
      <Statements
        findings={isBlocked ? [] : consequences}
        title={{ en: 'Your confirmation covers', zh: '请确认以下影响' }}
      />
      {hasDetails ? (
        <div className="flex flex-wrap items-center justify-between gap-3">
          <details data-details className="group/details min-w-0 open:basis-full">
            <summary className="flex w-fit items-center gap-1 py-0.5">
              <ChevronRight aria-hidden className="size-4 text-muted group-open/details:rotate-90" />
              <span className="font-medium">{t({ en: 'Details', zh: '详情' })}</span>{' '}
              {notes.length > 0 ? (
                <span className="ml-1 text-sm text-muted">
                  {t({ en: counted(count, 'note'), zh: `${count} 条提示` })}
                </span>
              ) : null}
            </summary>
            <div className="mt-2 ml-2 flex flex-col gap-3 border-line border-l pl-3">
              {details}
              <SummaryLines lines={lines.folded} />
              <Statements
                findings={folded.filter(isRoutine)}
                title={{ en: 'Who is interrupted', zh: '中断范围' }}
              />
              <Findings findings={notes} {...controls} />
              <ReviewPicture summary={summary} />
              <PlanOutline stages={stages} />
            </div>
          </details>
          {tools}
        </div>
      ) : null}
    </>
  );
}
