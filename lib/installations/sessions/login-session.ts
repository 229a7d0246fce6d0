import { closeAfter, closeOnError } from '@/lib/closing';
import type { NodeArgs } from '@/lib/clusters/node';
import type { DdbSession } from '@/lib/dolphindb/session';
import type { DdbCredentials } from '@/lib/dolphindb/with-leader';
import { openNode } from './open-node';

/** Opens a signed-in session with a verified node. `timeoutMs` applies to each request. Throws like `openNode` and `DdbSession.login`. */
export async function openSignedIn(
  node: NodeArgs,
  { user, password }: DdbCredentials,
  timeoutMs: number,
  signal?: AbortSignal,
): Promise<DdbSession> {
  const session = await openNode(node, timeoutMs);
  await closeOnError(session, () => session.login(user, password, { timeoutMs, signal }));
  return session;
}

/** Runs `work` in a session from `openSignedIn`, then closes it. */
export async function onNode<T>(
  node: NodeArgs,
  account: DdbCredentials,
  timeoutMs: number,
  work: (session: DdbSession) => Promise<T>,
): Promise<T> {
  return closeAfter(await openSignedIn(node, account, timeoutMs), work);
}
