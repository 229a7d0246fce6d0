import { toAppError } from './errors';
import type { Text } from './text';

/** The result of a check that could not finish. It is neither "yes" nor "no", and the user must see the reason. */
export interface Undetermined {
  /** A whole sentence. */
  because: Text;
  /** Verbatim evidence, such as a program's error output. */
  seen?: string;
}

export const isUndetermined = (result: unknown): result is Undetermined =>
  typeof result === 'object' && result !== null && 'because' in result;

/** Turns the error of a check into its result: `await check().catch(undetermined)`. */
export function undetermined(error: unknown): Undetermined {
  const { text, detail } = toAppError(error);
  return { because: text, ...(detail.seen && { seen: detail.seen }) };
}
