import { useRouter } from 'next/navigation';
import type { PageOutcome } from '@/lib/change-control/start';
import { requestPath } from '@/lib/change-control/words';
import { runPath } from '@/lib/runs/run-path';

/** The requests that start a run through change control. */
export type StartName = 'startOperation' | 'resumeFromPage' | 'setAutoRestartFromPage';

export interface StartHandlers {
  /** Called once the run or its request is stored. */
  begun?: (() => void) | undefined;
  refused?: () => void;
}

/** Returns the function that opens a started run, or the request that waits for it. */
export function useOpenStarted(begun: StartHandlers['begun']): (outcome: PageOutcome) => void {
  const router = useRouter();
  return (outcome) => {
    if (outcome.state === 'held') return;
    begun?.();
    const here = window.location.pathname;
    const path = outcome.state === 'started' ? runPath(outcome.runId, here) : requestPath(outcome.requestId);
    if (path !== here) router.push(path);
  };
}
