'use client';

import { type ReactNode, useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import type { ActionResult } from '@/lib/core/http/action-result';
import { useT } from '@/lib/core/i18n/client';
import type { PlanPreview } from '@/lib/runs/outline-view';
import { Checks, StagePanel } from './stage-panel';

interface Props<I> {
  request: I;
  preview: (request: I) => Promise<ActionResult<PlanPreview>>;
  /** Shown beside the button. */
  tools?: ReactNode;
}

/** Runs a dry run on demand and shows what each step would do. */
export function DryRun<I>({ request, preview, tools }: Props<I>) {
  const t = useT();
  const [seen, setSeen] = useState<PlanPreview>();
  const { run, busy, error } = useAction(preview, { done: setSeen });
  return (
    <>
      <div className="flex flex-wrap items-center gap-2">
        <Button small busy={busy} onClick={() => run(request)}>
          {t({ en: 'Dry run', zh: '试运行' })}
        </Button>
        {tools}
      </div>
      <div className="flex min-w-0 basis-full flex-col gap-3 empty:hidden">
        <ErrorNotice error={error} />
        {seen?.stages.map(({ key, title }) => (
          <StagePanel
            key={key}
            title={title}
            steps={seen.dryRun.steps.filter(({ stageKey }) => stageKey === key)}
          />
        ))}
        <Checks checks={seen?.dryRun.finalChecks ?? []} />
      </div>
    </>
  );
}
