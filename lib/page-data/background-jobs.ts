import 'server-only';
import type { PublicError } from '@/lib/core/http/http';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { type JobState, jobStates } from '@/lib/core/scheduler/scheduler';

export interface ShownJob extends Omit<JobState, 'lastSuccessAt' | 'lastError'> {
  lastSuccessAt?: number;
  lastError?: PublicError & { at: number };
}

/** Returns the states of Deck's background jobs, with times that survive JSON. */
export const shownJobs = (): ShownJob[] =>
  withRemedies(jobStates()).map(({ lastSuccessAt, lastError, ...job }) => ({
    ...job,
    lastSuccessAt: lastSuccessAt?.getTime(),
    lastError: lastError && { ...lastError, at: lastError.at.getTime() },
  }));
