import 'server-only';
import { oneOfEach } from '@/lib/cluster/installations/paths';
import { withListing } from '@/lib/cluster/installations/process/host-listing';
import { readScan } from '@/lib/cluster/installations/process/identify';
import { belongingTo, findNode, pathsCommand } from '@/lib/cluster/installations/process/process-scan';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { quote } from '@/lib/core/commands/quote';
import { steadyNow } from '@/lib/platform/db/steady-clock';
import { onHost } from './read-files';

const CHECK_MS = 8000;

interface NodeProcess {
  /** In monotonic time (see `steadyNow`). */
  startedAt: Date;
  args: string[];
}

/** Returns the processes of these nodes of one host by alias, without nodes that are not running. Throws connection errors. */
export async function processesOn(
  hostId: string,
  nodes: readonly NodeArgs[],
): Promise<Map<string, NodeProcess>> {
  const found = new Map<string, NodeProcess>();
  await onHost(hostId, async (conn) => {
    for (const at of oneOfEach(nodes)) {
      // Read the clock first, so that a slow response cannot make a process look younger than it is.
      const now = steadyNow().getTime();
      const options = { timeoutMs: CHECK_MS, readOnly: true, label: `processes of ${quote(at.dir)}` };
      const stdout = await withListing((command) => conn.exec(command, options), [pathsCommand(at)]);
      const here = nodes.filter(({ dir }) => dir === at.dir);
      const own = belongingTo(await readScan({ conn, signal: AbortSignal.timeout(CHECK_MS) }, stdout, here));
      for (const node of here) {
        const process = findNode(own, node);
        if (process) found.set(node.alias, { startedAt: new Date(now - process.ageMs), args: process.args });
      }
    }
  });
  return found;
}

/** Returns when each running node of one host started, in monotonic time. Throws connection errors. */
export async function startsOn(hostId: string, nodes: readonly NodeArgs[]): Promise<Map<string, Date>> {
  const processes = await processesOn(hostId, nodes);
  return new Map([...processes].map(([alias, { startedAt }]) => [alias, startedAt]));
}
