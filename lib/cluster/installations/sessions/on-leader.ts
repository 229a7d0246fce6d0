import 'server-only';
import { onProvenLeader } from '@/lib/cluster/installations/sessions/leader';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { controllersOf } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';

const ASK_MS = 10_000;

/**
 * Runs `work` on a cluster's leader, signed in with Deck's account, whose name is `own`. Throws NOT-FOUND, the
 * errors of `consoleAccount`, and the leader's errors.
 */
export async function onClusterLeader<T>(
  clusterId: string,
  work: (session: DdbSession, own: string) => Promise<T>,
  resolve = resolveCluster,
): Promise<T> {
  const controllers = controllersOf(await resolve(clusterId));
  const account = await consoleAccount(clusterId, controllers);
  const options = { timeoutMs: ASK_MS, electionMs: ASK_MS };
  return onProvenLeader(controllers, account, (session) => work(session, account.user), options);
}
