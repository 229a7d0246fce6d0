'use client';

import { ArrowRight, Hourglass } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { Button, type ButtonKind, buttonClass } from '@/components/ui/button';
import { lazily } from '@/components/ui/lazily';
import { Link } from '@/components/ui/link';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { fixLabel } from '@/lib/health/fix-label';
import type { NextStep, Step } from '@/lib/state/answers';
import type { OperationStep } from './step-dialog';

const StepDialog = lazily(() => import('./step-dialog'));

function pageOf(step: Step): { href: string; label: Text } | undefined {
  if (step.kind === 'operation') return undefined;
  if (step.kind === 'task')
    return step.href ? { href: step.href, label: fixLabel(step.href, 'warning') } : undefined;
  return step.runId
    ? { href: `/runs/${step.runId}`, label: { en: 'Open the run', zh: '打开任务' } }
    : undefined;
}

interface RowProps {
  step: Step;
  heading: Text;
  button: ButtonKind;
  /** Absent for viewers. */
  onReview: ((step: OperationStep) => void) | undefined;
}

function StepRow({ step, heading, button, onReview }: RowProps): ReactNode {
  const t = useT();
  const page = pageOf(step);
  const { label, why, obstacles = [] } = step;
  const hasButton = step.kind === 'operation' && onReview && !obstacles.some(({ kind }) => kind === 'role');
  return (
    <div className="flex items-start gap-x-4 gap-y-2 max-lg:flex-col">
      <div className="min-w-0 flex-1">
        <h3 className="font-semibold">
          {t(heading)}
          {t(label)}
        </h3>
        <p className="whitespace-pre-line">{t(why)}</p>
        {obstacles.map(({ message }) => (
          <p key={message.en} className="font-medium">
            {t(message)}
          </p>
        ))}
      </div>
      {hasButton ? (
        <Button
          kind={button}
          className="max-w-full max-md:h-auto! max-md:py-1"
          onClick={() => onReview(step)}
        >
          <span className="max-md:whitespace-normal md:truncate">{t(label)}…</span>
        </Button>
      ) : null}
      {page ? (
        <Link className={buttonClass(step.kind === 'wait' ? 'plain' : button)} href={page.href}>
          {t(page.label)}
        </Link>
      ) : null}
    </div>
  );
}

interface Props {
  clusterId: string;
  step: NextStep | null;
  mayOperate: boolean;
}

/** Deck's advice. Its button only opens the review. */
export function NextStepBox({ clusterId, step, mayOperate }: Props): ReactNode {
  const t = useT();
  // An open review must not turn into another operation when the advice changes.
  const [reviewed, setReviewed] = useState<OperationStep>();
  const onReview = mayOperate ? setReviewed : undefined;
  const isRebuild = step?.otherwise?.kind === 'operation' && step.otherwise.operation === 'rebuild-host';
  const isRepair = step?.kind === 'task' && step.task === 'repair-node' && !isRebuild;
  const otherwise = step?.otherwise ? (
    <StepRow
      step={step.otherwise}
      heading={isRepair ? { en: 'After the repair: ', zh: '修复后：' } : { en: 'Otherwise: ', zh: '或者：' }}
      button="plain"
      onReview={onReview}
    />
  ) : null;
  const Icon = step?.kind === 'wait' ? Hourglass : ArrowRight;
  return (
    <>
      {step ? (
        <section
          aria-label={t({ en: 'Next step', zh: '下一步' })}
          className="flex gap-2 bg-starting-ground px-3 py-2"
        >
          <Icon aria-hidden className="m-0.5 size-4 shrink-0 text-starting" />
          <div className="flex min-w-0 flex-1 flex-col gap-2">
            <StepRow
              step={step}
              heading={{ en: 'Next step: ', zh: '下一步：' }}
              button="primary"
              onReview={onReview}
            />
            {otherwise && step.kind === 'task' && step.task === 'bring-host-back' ? (
              // Giving a host up is the last resort, so it must not look like an equal choice.
              <details>
                <summary className="text-sm">
                  {t({ en: 'If that is not possible', zh: '如果无法恢复' })}
                </summary>
                {otherwise}
              </details>
            ) : (
              otherwise
            )}
          </div>
        </section>
      ) : null}
      {reviewed ? (
        <StepDialog clusterId={clusterId} step={reviewed} onClose={() => setReviewed(undefined)} />
      ) : null}
    </>
  );
}
