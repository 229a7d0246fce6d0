import { type AppError, isAppError } from '@/lib/core/errors/errors';
import { accept, acceptedFor } from './accepted';

const PAUSES = Symbol.for('deck.pausesRun');

/** Pauses a run once for `key`, with this reason. The step must have changed nothing, because a resume repeats it. */
export async function pauseOnce(runId: string, key: string, reason: AppError): Promise<void> {
  if ((await acceptedFor(runId)).includes(key)) return;
  await accept(runId, [key]);
  throw Object.assign(reason, { [PAUSES]: true });
}

export const pausesRun = (error: unknown): error is AppError => isAppError(error) && PAUSES in error;
