import { isAppError } from '@/lib/core/errors/errors';

/** Runs the check of one field's value, so that a form shows its error at that field. */
export function atField<T>(field: string, check: () => T): T {
  const place = (error: unknown): never => {
    if (isAppError(error)) error.detail.fields ??= { [field]: error.text };
    throw error;
  };
  try {
    const result = check();
    return result instanceof Promise ? (result.catch(place) as T) : result;
  } catch (error) {
    return place(error);
  }
}
