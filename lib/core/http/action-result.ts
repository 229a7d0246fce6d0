import 'server-only';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { type PublicError, publicError } from './http';

export type ActionResult<T> = { ok: true; data: T } | { ok: false; error: PublicError };

/** Returns the result of a server action. Next would hide the message of an error that it threw. */
export async function actionResult<T>(work: () => Promise<{ data: T }>): Promise<ActionResult<T>> {
  try {
    return { ok: true, ...(await work()) };
  } catch (error) {
    return { ok: false, error: withRemedies(publicError(error)) };
  }
}
