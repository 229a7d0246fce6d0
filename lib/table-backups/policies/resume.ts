import type { Run } from '@/lib/platform/db/generated/client';

/** A backup that is interrupted again and again may be what stops Deck. */
const MAX_ATTEMPTS = 5;
/** After a longer break, a backup would lock tables at a time that no one chose. */
const WITHIN_MS = 12 * 3_600_000;

/** True for a table backup that a restart of Deck interrupted, and that the scheduler resumes by itself. */
export function willResume(
  run: Pick<Run, 'kind' | 'status' | 'attempt' | 'createdAt' | 'cancelRequestedAt'>,
  now: Date,
): boolean {
  const { kind, status, attempt, createdAt, cancelRequestedAt } = run;
  const isRecent = now.getTime() - createdAt.getTime() < WITHIN_MS;
  return (
    kind === 'table-backup' &&
    status === 'interrupted' &&
    attempt < MAX_ATTEMPTS &&
    !cancelRequestedAt &&
    isRecent
  );
}
