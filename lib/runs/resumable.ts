import 'server-only';
import type { Finding } from '@/lib/core/findings/finding';
import type { Run } from '@/lib/platform/db/generated/client';
import { guardsAllowResume } from './guards';
import { observation, saveObservation } from './observations';
import { supersededBy } from './superseded';
import { resumableStatuses } from './transitions';
import type { RunError, RunStatus } from './view';

/** After these errors the plan is out of date, so the run cannot be resumed. */
const OUTDATED_PLAN = [
  'ROLLBACK-ANEW',
  'RESTORE-ANEW',
  'DISK-NODE-RAN',
  'DEPLOY-NEW-TABLES',
  'DEPLOY-PASSWORD-REJECTED',
  'SETUP-SITES-RETURNED',
];

/** The observation that a run stores before it begins to undo its own steps. */
export const WENT_BACK = 'went-back';

const REFUSED = 'resume-refused';

/** Keeps the result of a resume's review, so that Deck does not offer a resume that it has refused permanently. */
export async function noteOutdatedPlan(runId: string, attempt: number, blockers: Finding[]): Promise<void> {
  if (blockers.some(({ rule }) => OUTDATED_PLAN.includes(rule)))
    await saveObservation(runId, REFUSED, { attempt });
}

/** Returns whether a run has stopped with a plan that still holds. Its hosts may be unavailable all the same. */
export async function isResumable(run: Omit<Run, 'plan'>): Promise<boolean> {
  return (
    resumableStatuses.includes(run.status as RunStatus) &&
    !OUTDATED_PLAN.includes((run.error as unknown as RunError | null)?.code ?? '') &&
    !(await supersededBy(run)) &&
    (await observation<{ attempt: number }>(run.id, REFUSED))?.attempt !== run.attempt &&
    (await guardsAllowResume(run.id))
  );
}
