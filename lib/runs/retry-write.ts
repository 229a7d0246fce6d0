import 'server-only';
import { isDatabaseUnreachable } from '@/lib/core/errors';
import { isDiskFull } from '@/lib/core/system-errors';

const TRIES = 5;
const MAX_WAIT_MS = 2000;

/** Writes a run's progress. Retries a few times while the database is busy, and waits while it is full or unreachable, because a run with no stored end blocks its cluster. */
export async function stored<T>(write: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await write();
    } catch (error) {
      if (attempt >= TRIES && !isDiskFull(error) && !isDatabaseUnreachable(error)) throw error;
      await new Promise((resolve) => setTimeout(resolve, Math.min(100 * 2 ** attempt, MAX_WAIT_MS)));
    }
  }
}
