import 'server-only';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { type PublicError, publicError } from './http';

/** `saved` is what a save has left in the place of the value that it replaced. */
export type ActionResult<T> = ({ ok: true; data: T } | { ok: false; error: PublicError }) & {
  saved?: unknown;
};

/** Returns the result of a server action. Next would hide the message of an error that it threw. */
export async function actionResult<T>(
  work: () => Promise<{ data: T; saved?: unknown }>,
): Promise<ActionResult<T>> {
  try {
    return { ok: true, ...(await work()) };
  } catch (error) {
    return {
      ok: false,
      error: withRemedies(publicError(error)),
      saved: (error as { saved?: unknown })?.saved,
    };
  }
}
