import type { AppError } from '@/lib/core/errors/errors';

/** Returns `done`, or the error code if the work fails. */
export function outcome(work: Promise<unknown>): Promise<string> {
  return work.then(
    () => 'done',
    (error: AppError) => error.code,
  );
}
