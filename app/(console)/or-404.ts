import { notFound } from 'next/navigation';
import { isAppError } from '@/lib/core/errors/errors';

/** Returns the result, or shows the "not found" page if the item does not exist. */
export const or404 = <T>(reading: Promise<T>): Promise<T> =>
  reading.catch((error) => {
    if (isAppError(error) && error.code === 'NOT-FOUND') notFound();
    throw error;
  });
