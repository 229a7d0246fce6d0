import 'server-only';
import { singleton } from '@/lib/core/singleton';

/** A user in one session. */
interface Reader {
  id: string;
  sessionId: string;
}

/** By user, then by session. */
const open = () => singleton('streams-of-users', () => new Map<string, Map<string, AbortController>>());

/** Returns a signal that aborts when the session ends. A stream checks its user only when it opens. */
export function whileSignedIn({ id, sessionId }: Reader): AbortSignal {
  const sessions = open().get(id) ?? new Map<string, AbortController>();
  const found = sessions.get(sessionId) ?? new AbortController();
  open().set(id, sessions.set(sessionId, found));
  return found.signal;
}

/** Closes a session's streams in all tabs. Other sessions of the same account are not affected. */
export function endStreamsOfSession({ id, sessionId }: Reader): void {
  open().get(id)?.get(sessionId)?.abort();
  open().get(id)?.delete(sessionId);
}

/** An API token counts as one session of its owner. */
export const readerOf = (ownerId: string, tokenId: string): Reader => ({
  id: ownerId,
  sessionId: `token ${tokenId}`,
});

export const endStreamsOfToken = (ownerId: string, tokenId: string): void =>
  endStreamsOfSession(readerOf(ownerId, tokenId));

/** Closes a user's streams. A browser whose session is still valid reconnects. */
export function endStreamsOf(userId: string): void {
  for (const session of open().get(userId)?.values() ?? []) session.abort();
  open().delete(userId);
}
