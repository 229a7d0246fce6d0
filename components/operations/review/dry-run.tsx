'use client';

import { type ReactNode, useState } from 'react';
import { shownError, useCheck } from '@/components/form/use-request';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import type { InputOf } from '@/lib/api/requests';
import { useT } from '@/lib/core/i18n/client';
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
  const [isAsked, setAsked] = useState(false);
  const { data: seen, error, isFetching, refetch } = useCheck<Name>(name, isAsked ? input : undefined);
  return (
    <>
      <div className="flex flex-wrap items-center gap-2">
        <Button small busy={isFetching} onClick={() => (isAsked ? refetch() : setAsked(true))}>
          {t({ en: 'Dry run', zh: '试运行' })}
        </Button>
        {tools}
      </div>
      <div className="flex min-w-0 basis-full flex-col gap-3 empty:hidden">
        <ErrorNotice error={error ? shownError(error) : undefined} />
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
