'use client';

import { type ReactNode, useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { useT } from '@/lib/core/i18n/client';
import type { InputOf } from '@/lib/entry/api/requests';
import type { PlanPreview } from '@/lib/runs/outline-view';
import { Checks, StagePanel } from './stage-panel';

type Name = 'dryRunOperation' | 'dryRunRequest';

interface Props<N extends Name> {
  name: N;
  input: InputOf<N>;
  /** Shown beside the button. */
  tools?: ReactNode;
}

/** Runs a dry run on demand and shows what each step would do. */
export function DryRun<N extends Name>({ name, input, tools }: Props<N>) {
  const t = useT();
  const [seen, setSeen] = useState<PlanPreview>();
  const { run, busy, error } = useAction<Name>(name, { done: setSeen });
  return (
    <>
      <div className="flex flex-wrap items-center gap-2">
        <Button small busy={busy} onClick={() => run(input)}>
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
