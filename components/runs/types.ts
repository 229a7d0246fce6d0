import type { Action } from '@/components/form/use-action';
import type { StartAction } from '@/components/operations/review/use-start';
import type { SkipWaitInput } from '@/lib/runs/skip-wait';
import type { PauseRequest } from '@/lib/runs/view';

/** The actions available for a run. */
export interface RunHandlers {
  cancel: Action<{ runId: string }, void>;
  abandon: Action<{ runId: string }, void>;
  resume: StartAction<{ runId: string }>;
  /** Requests a pause or cancellation at the next point that the plan allows. Null withdraws the request. */
  requestPause: Action<{ runId: string; request: PauseRequest | null }, void>;
  skipWait: Action<SkipWaitInput, void>;
}
