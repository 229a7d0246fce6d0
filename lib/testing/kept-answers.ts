import { AsyncLocalStorage } from 'node:async_hooks';
import { askingOnce } from '@/lib/core/async/answers';
import { sharingAnswers } from '@/lib/protocols/ssh/shared-answers';
import type { HostConnection } from '@/lib/protocols/ssh/types';

/** Returns a stand-in connection that shares its answers inside a review, as a real one does. */
export const asInReviews = (conn: HostConnection): HostConnection => ({
  ...conn,
  ...sharingAnswers(conn, { address: conn.address, port: 22, username: 'ddb', sudo: 'nopasswd' }),
});

/** Returns a function that runs work inside one review, which never ends. */
export function endlessReview(): <T>(work: () => T) => T {
  let enter = AsyncLocalStorage.snapshot();
  void askingOnce(() => {
    enter = AsyncLocalStorage.snapshot();
    return new Promise(() => {});
  });
  return enter;
}
