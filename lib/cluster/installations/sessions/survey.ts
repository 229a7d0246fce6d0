import { rememberingSilence } from '@/lib/core/async/silence';
import { sharingSessions } from '@/lib/protocols/dolphindb/session-pool';

/** Runs a review or a probe. It shares its sessions, and waits only once for an address that does not respond. */
export const survey = <T>(work: () => Promise<T>): Promise<T> =>
  rememberingSilence(() => sharingSessions(work));
