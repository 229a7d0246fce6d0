import { isSystemError } from '@/lib/core/errors/system-errors';

/** A `catch` handler for a file that may not exist. Other failures, such as a denied directory, stay errors. */
export function ifMissing(error: NodeJS.ErrnoException): undefined {
  if (!isSystemError(error, 'missing')) throw error;
}
