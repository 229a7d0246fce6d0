import { closeAfter } from '@/lib/closing';
import type { NodeArgs } from '@/lib/clusters/node';
import { isDdbError } from '@/lib/dolphindb/errors';
import { isDataNodeReady } from '@/lib/dolphindb/nodes';
import type { ControllersArgs } from '@/lib/installations/args';
import { askControllers } from '@/lib/installations/controllers';
import { openNode } from '@/lib/installations/open-node';
import { isWorker } from '@/lib/topology/nodes';
import { offline } from './await-agents';

const ASK_MS = 5000;

/** A data node that is online may still load its metadata; servers without the question count as ready. */
async function ready(node: NodeArgs): Promise<boolean> {
  if (!isWorker(node)) return true;
  try {
    return await closeAfter(
      await openNode(node, ASK_MS),
      async (session) => node.role === 'computenode' || isDataNodeReady(session, { timeoutMs: ASK_MS }),
    );
  } catch (error) {
    return isDdbError(error, 'DDB-UNKNOWN-FUNCTION', 'DDB-NO-PRIVILEGE');
  }
}

/** True when there is a leader that sees all these nodes online, the compute nodes among them answer, and the data nodes have loaded their metadata. */
export async function inService(
  { controllers }: Pick<ControllersArgs, 'controllers'>,
  nodes: NodeArgs[],
): Promise<boolean> {
  const view = await askControllers(controllers);
  if (view.leader === null || offline(view, nodes).length > 0) return false;
  return (await Promise.all(nodes.map(ready))).every(Boolean);
}
