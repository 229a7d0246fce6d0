import { singleton } from '@/lib/core/singleton';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { idleSessions } from '@/lib/protocols/dolphindb/session-pool';

/** The sessions that monitoring keeps open, which users' lists leave out. */
export const everyHeld = (): Set<DdbSession> =>
  singleton('status-held-sessions', () => new Set<DdbSession>());

/** Returns the ids of the sessions that monitoring, reviews and runs keep open on a node (`host:port`). */
export const heldSessionIds = (site: string): string[] =>
  [...everyHeld(), ...idleSessions()]
    .filter((session) => session.open && session.site === site)
    .map(({ id }) => id);
