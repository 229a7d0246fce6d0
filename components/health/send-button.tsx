'use client';

import type { ReactNode } from 'react';
import { type Noted, useAction } from '@/components/form/use-action';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';

type Name = 'checkHealth' | 'closeDirectories' | 'withdrawRisk';

interface Props<N extends Name> {
  name: N;
  input: Noted<N>;
  children: ReactNode;
}

export function SendButton<N extends Name>({ name, input, children }: Props<N>): ReactNode {
  const { run, busy, error } = useAction(name);
  return (
    <>
      <Button small busy={busy} onClick={() => run(input)}>
        {children}
      </Button>
      <ErrorNotice error={error} />
    </>
  );
}
