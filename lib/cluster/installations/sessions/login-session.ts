import type { NodeArgs } from '@/lib/cluster/records/node';
import { closeAfter, closeOnError } from '@/lib/core/async/closing';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { DdbCredentials } from '@/lib/protocols/dolphindb/with-leader';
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
