import 'server-only';
import pRetry from 'p-retry';
import { progressReporter } from '@/lib/core/async/progress';
import { databaseFaultOf } from '@/lib/core/errors/errors';
import { noteDatabaseFault } from '@/lib/platform/db/write-check';

/** Reads or writes a run's progress. It waits out any fault of the database, because the run may have nodes down. */
export function stored<T>(query: () => Promise<T>): Promise<T> {
  return pRetry(query, {
    retries: Infinity,
    minTimeout: 200,
    maxTimeout: 2000,
    onFailedAttempt: ({ error }) => {
      const fault = databaseFaultOf(error);
      if (!fault) throw error;
      noteDatabaseFault(query, fault);
      // The step is not at fault, so its deadline must not pass while it waits.
      progressReporter()();
    },
  }).finally(() => noteDatabaseFault(query));
}
