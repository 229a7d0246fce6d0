import type { ControllersArgs } from '@/lib/cluster/installations/args';
import { askControllers } from '@/lib/cluster/installations/sessions/controllers';
import { openNode } from '@/lib/cluster/installations/sessions/open-node';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { sources } from '@/lib/cluster/records/sources';
import { closeAfter } from '@/lib/core/async/closing';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { holdsData, isStandaloneNode, runsQueries } from '@/lib/core/topology/roles';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { isDataNodeReady } from '@/lib/protocols/dolphindb/nodes';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { offline } from './await-agents';

const ASK_MS = 5000;

async function isInitialized(session: DdbSession, node: NodeArgs, clusterId: string): Promise<boolean> {
  const options = { timeoutMs: ASK_MS };
  try {
    return await isDataNodeReady(session, options);
  } catch (error) {
    // With enableClientAuth, guests may not run this query.
    if (!isDdbError(error, 'DDB-AUTH', 'DDB-NO-PRIVILEGE')) throw error;
  }
  const { user, password } = await sources().consoleAccount(clusterId, [node]);
  await session.login(user, password, options);
  return isDataNodeReady(session, options);
}

/** Returns the error if the reply cannot tell. An online data node may still be loading its metadata. Servers that lack this check count as ready. */
export async function readinessOf(node: NodeArgs, clusterId: string): Promise<boolean | Error> {
  if (!runsQueries(node)) return true;
  try {
    return await closeAfter(
      await openNode(node, ASK_MS, { willAsk: node.role !== 'computenode' }),
      async (session) => node.role === 'computenode' || isInitialized(session, node, clusterId),
    );
  } catch (error) {
    // A failed login is thrown at once. Waiting would not fix it, and would end in an error about the node.
    if (!isDdbError(error) || isDdbError(error, 'DDB-AUTH', 'DDB-CERTIFICATE', 'DDB-UNENCRYPTED'))
      throw error;
    // The call is documented only for data and compute nodes.
    if (isStandaloneNode(node) && isDdbError(error, 'DDB-ERROR')) return true;
    if (isDdbError(error, 'DDB-UNKNOWN-FUNCTION', 'DDB-NO-PRIVILEGE')) return true;
    return cannotTellOf(error) ? (error as Error) : false;
  }
}

/** True if a node responds, and does not say that it is still loading. */
export const isServing = async (node: NodeArgs, clusterId: string): Promise<boolean> =>
  (await readinessOf(node, clusterId)) !== false;

/**
 * Returns undefined until a leader sees all these nodes online and the compute nodes among them respond, and then the
 * data nodes that have not confirmed their readiness. Throws if Deck has to sign in and cannot.
 */
export async function stillLoading(
  { clusterId, controllers }: Pick<ControllersArgs, 'controllers'> & { clusterId: string },
  nodes: NodeArgs[],
): Promise<NodeArgs[] | undefined> {
  const view = await askControllers(controllers);
  if (view.leader === null || offline(view, nodes).length > 0) return undefined;
  const answers = await Promise.all(nodes.map((node) => readinessOf(node, clusterId)));
  const unready = nodes.filter((_, at) => answers[at] !== true);
  return unready.every(holdsData) ? unready : undefined;
}
