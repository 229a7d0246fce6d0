'use client';

import { useRouter } from 'next/navigation';
import { type ReactNode, useRef, useState } from 'react';
import { type Action, send, useAction } from '@/components/form/use-action';
import { lazily } from '@/components/ui/lazily';
import type { PageOptions } from '@/lib/change-control/schemas';
import type { PageOutcome } from '@/lib/change-control/start';
import type { InputOf } from '@/lib/entry/api/requests';
import { runPath } from '@/lib/runs/run-path';

const HeldDialog = lazily(() => import('./held-dialog'));

/** The requests that start a run through change control. */
type StartName = 'startOperation' | 'resumeFromPage' | 'setAutoRestartFromPage';

export interface StartHandlers {
  /** Called once the run or its request is stored. */
  begun?: (() => void) | undefined;
  refused?: () => void;
  /** Called whenever the server has answered. */
  answered?: (() => void) | undefined;
}

/** Starts a run and opens its progress. If a finding, a freeze or a required approval holds it back, `dialog` asks how to proceed. */
export function useStart<N extends StartName>(name: N, { begun, refused, answered }: StartHandlers = {}) {
  const router = useRouter();
  const [dialog, display] = useState<ReactNode>();
  const asked = useRef<InputOf<N>>(undefined);
  const action: Action<InputOf<N> & PageOptions, PageOutcome> = (input) =>
    send<StartName>(name, input).finally(answered);
  const done = (outcome: PageOutcome): void => {
    if (outcome.state === 'held') {
      const input = asked.current as InputOf<N>;
      const start: Action<PageOptions, PageOutcome> = (options) =>
        action({ ...input, ...options, ask: false });
      display(
        <HeldDialog
          review={outcome.review}
          needsConsent={outcome.needsConsent === true}
          start={start}
          onDone={done}
          onClose={() => display(null)}
        />,
      );
      return;
    }
    display(null);
    begun?.();
    const here = window.location.pathname;
    const path =
      outcome.state === 'started' ? runPath(outcome.runId, here) : `/runs/requests/${outcome.requestId}`;
    if (path !== here) router.push(path);
  };
  const starting = useAction(action, { done, ...(refused && { failed: refused }) });
  const run = (input: InputOf<N>, options: PageOptions = { ask: true }) => {
    asked.current = input;
    starting.run({ ...input, ...options });
  };
  return { ...starting, run, dialog };
}
