import type { NodeArgs } from '@/lib/cluster/records/node';
import { isLaunched } from '@/lib/core/topology/roles';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import type { HostContext } from '@/lib/runs/action';
import { logOf } from '../paths';
import { runCheck } from '../remote';
import { openNode } from '../sessions/open-node';
import type { ScannedProcess } from './process-scan';
import { processOf } from './processes';
import { isMarked, markerCommand } from './start-marker';

const ANSWER_MS = 3000;
/** The start marker of a long-running node may have been rotated out of its log. */
const LONG_MS = 600_000;
/**
 * The start marker of controllers and agents is not documented for every version, so one that has responded for
 * this long counts as started.
 */
const SETTLED_MS = 20_000;

export type NodeEvidence =
  | { state: 'gone' }
  | { state: 'silent'; process: ScannedProcess }
  | { state: 'starting'; process: ScannedProcess }
  | { state: 'proven'; process: ScannedProcess; marked: boolean };

/** True if this specific node responds at its address. Throws DDB-CERTIFICATE and DDB-UNENCRYPTED. */
export async function answers(node: NodeArgs): Promise<boolean> {
  try {
    (await openNode(node, ANSWER_MS)).close();
    return true;
  } catch (error) {
    // Waiting does not change a certificate or switch encryption on.
    if (isDdbError(error, 'DDB-CERTIFICATE', 'DDB-UNENCRYPTED')) throw error;
    return false;
  }
}

function enough(role: NodeArgs['role'], marked: boolean, ageMs: number): boolean {
  return marked || ageMs > (isLaunched({ role }) ? SETTLED_MS : LONG_MS);
}

/** Checks a node's process, port and start marker. With `stateOnly`, it reads the log only if the state depends on it. */
export async function inspectNode(
  ctx: HostContext,
  node: NodeArgs,
  { stateOnly = false } = {},
): Promise<NodeEvidence> {
  const process = await processOf(ctx, node);
  if (!process) return { state: 'gone' };
  if (!(await answers(node))) return { state: 'silent', process };
  if (stateOnly && enough(node.role, false, process.ageMs))
    return { state: 'proven', process, marked: false };
  const command = markerCommand(logOf(node), node.role, process.startedAt);
  const marked = isMarked(await runCheck(ctx, command, 'check for the start marker'));
  return enough(node.role, marked, process.ageMs)
    ? { state: 'proven', process, marked }
    : { state: 'starting', process };
}
