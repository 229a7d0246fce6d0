import 'server-only';
import { singleton } from '@/lib/singleton';

/** A user in one session. */
interface Reader {
  id: string;
  sessionId: string;
}

/** By user, then by session. */
const open = () => singleton('streams-of-users', () => new Map<string, Map<string, AbortController>>());

/** Returns a signal that is aborted when the session is ended: a stream asks who reads it only when it begins. */
export function whileSignedIn({ id, sessionId }: Reader): AbortSignal {
  const sessions = open().get(id) ?? new Map<string, AbortController>();
  const found = sessions.get(sessionId) ?? new AbortController();
  open().set(id, sessions.set(sessionId, found));
  return found.signal;
}

/** Ends everything that is read in one session, in whichever tab; other browsers with the same account read on. */
export function endStreamsOfSession({ id, sessionId }: Reader): void {
  open().get(id)?.get(sessionId)?.abort();
  open().get(id)?.delete(sessionId);
}

/** Closes a user's streams. A browser whose session is still valid reconnects. */
export function endStreamsOf(userId: string): void {
  for (const session of open().get(userId)?.values() ?? []) session.abort();
  open().delete(userId);
}
