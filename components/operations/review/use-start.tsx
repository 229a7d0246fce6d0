'use client';

import { useRouter } from 'next/navigation';
import { type ReactNode, useRef, useState } from 'react';
import { type Action, useAction } from '@/components/form/use-action';
import { lazily } from '@/components/ui/lazily';
import type { PageOptions } from '@/lib/change-control/schemas';
import type { PageOutcome } from '@/lib/change-control/start';
import { runPath } from '@/lib/runs/run-path';

const HeldDialog = lazily(() => import('./held-dialog'));

/** A server action that starts a run through change control. */
export type StartAction<I> = Action<I & PageOptions, PageOutcome>;

interface Options {
  /** Called once the run or its request is stored. */
  begun?: (() => void) | undefined;
  refused?: () => void;
  /** Renders the dialog elsewhere, for callers that do not render `dialog`. */
  show?: (dialog: ReactNode) => void;
}

/** Starts a run and opens its progress. If a finding, a freeze or a required approval holds it back, a dialog asks how to proceed. */
export function useStart<I>(action: StartAction<I>, { begun, refused, show }: Options = {}) {
  const router = useRouter();
  const [dialog, setDialog] = useState<ReactNode>();
  const display = show ?? setDialog;
  const asked = useRef<I>(undefined);
  const done = (outcome: PageOutcome): void => {
    if (outcome.state === 'held') {
      const input = asked.current as I;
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
  const run = (input: I, options: PageOptions = { ask: true }) => {
    asked.current = input;
    starting.run({ ...input, ...options });
  };
  return { ...starting, run, dialog };
}
