import { notFound } from 'next/navigation';
import { isAppError } from '@/lib/errors';

/** Gives what is being read; the "not found" page when there is no such thing. */
export const or404 = <T>(reading: Promise<T>): Promise<T> =>
  reading.catch((error) => {
    if (isAppError(error) && error.code === 'NOT-FOUND') notFound();
    throw error;
  });
