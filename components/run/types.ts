import type { Action } from '@/components/form/use-action';
import type { StartAction } from '@/components/operation/use-start';
import type { PauseRequest } from '@/lib/runs/view';

/** What can be done with a run. */
export interface RunDeeds {
  cancel: Action<{ runId: string }, void>;
  resume: StartAction<{ runId: string }>;
  /** Asks for a pause or an end where the plan next allows it; null takes that back. */
  wish: Action<{ runId: string; wish: PauseRequest | null }, void>;
}
