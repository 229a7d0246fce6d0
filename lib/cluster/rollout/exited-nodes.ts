import 'server-only';
import pMap from 'p-map';
import { answers } from '@/lib/cluster/installations/process/node-watch';
import { findNode } from '@/lib/cluster/installations/process/process-scan';
import { processesOf } from '@/lib/cluster/installations/process/processes';
import { nodesIn, type ResolvedInstallation } from '@/lib/cluster/records/layout';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { untilAborted } from '@/lib/core/async/until-aborted';
import { isAppError } from '@/lib/core/errors/errors';
import { holdsMetadata } from '@/lib/core/topology/roles';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';

const HOSTS_AT_ONCE = 16;
const ASK_MS = 5000;

/**
 * A leader lists a node as online until it misses its heartbeats. Returns its view with those nodes offline that have
 * no process and do not respond. If a host cannot be asked, the leader's list is kept for it.
 */
export async function withoutExited(
  view: LeaderView,
  installations: ResolvedInstallation[],
): Promise<LeaderView> {
  const online = new Set(view.nodes.flatMap((row) => (row.online ? row.alias : [])));
  const check = async (at: ResolvedInstallation): Promise<void> => {
    // Controllers need no check, because they have just replied themselves.
    const listed = nodesIn(at).filter((node) => online.has(node.alias) && !holdsMetadata(node));
    if (listed.length === 0 || at.watchedOnly) return;
    const signal = AbortSignal.timeout(ASK_MS);
    try {
      const scan = onHost(at.hostId, (conn) => processesOf({ conn, signal }, at, listed));
      const processes = await untilAborted(scan, signal);
      for (const node of listed)
        if (!findNode(processes, node) && !(await answers(node))) online.delete(node.alias);
    } catch (error) {
      if (!isAppError(error) && !signal.aborted) throw error;
    }
  };
  await pMap(installations, check, { concurrency: HOSTS_AT_ONCE });
  return { ...view, nodes: view.nodes.map((row) => ({ ...row, online: online.has(row.alias) })) };
}
