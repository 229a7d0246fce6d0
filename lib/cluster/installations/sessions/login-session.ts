import type { NodeArgs } from '@/lib/cluster/records/node';
import { closeAfter, closeOnError } from '@/lib/core/async/closing';
import { configValue } from '@/lib/protocols/dolphindb/dynamic-config';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { AGENT_LOGIN, hasArrived } from '@/lib/protocols/dolphindb/releases';
import type { CallOptions, DdbSession } from '@/lib/protocols/dolphindb/session';
import type { DdbCredentials } from '@/lib/protocols/dolphindb/with-leader';
import { openNode } from './open-node';

/** An older agent of a single controller has no accounts. Its rejection could make Deck pause all logins to the cluster. */
export async function takesLogins(
  session: DdbSession,
  { role }: NodeArgs,
  options: CallOptions,
): Promise<boolean> {
  if (role !== 'agent') return true;
  try {
    if (hasArrived((await version(session, options)).number, AGENT_LOGIN)) return true;
    const sites = (await configValue(session, 'sites', options)).split(',');
    return sites.filter((site) => site.trim().endsWith(':controller')).length > 1;
  } catch (error) {
    if (!isDdbError(error) || !session.open) throw error;
    // It has accounts if it turns guests away.
    return true;
  }
}

/** Opens a session with a verified node, signed in if the node has accounts. `timeoutMs` applies to each request. Throws like `openNode` and `DdbSession.login`. */
export async function openSignedIn(
  node: NodeArgs,
  { user, password }: DdbCredentials,
  timeoutMs: number,
  { signal, unshared }: { signal?: AbortSignal | undefined; unshared?: boolean } = {},
): Promise<DdbSession> {
  const session = await openNode(node, timeoutMs, { unshared });
  const options = { timeoutMs, signal };
  await closeOnError(session, async () => {
    if (await takesLogins(session, node, options)) await session.login(user, password, options);
  });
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
