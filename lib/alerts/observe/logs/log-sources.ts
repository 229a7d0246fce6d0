import 'server-only';
import { logOf } from '@/lib/cluster/installations/paths';
import { processOf } from '@/lib/cluster/installations/process/processes';
import { preferringRoot } from '@/lib/cluster/installations/remote';
import type { ResolvedNode } from '@/lib/cluster/records/resolve-nodes';
import { closeAfter } from '@/lib/core/async/closing';
import { isAppError, toAppError } from '@/lib/core/errors/errors';
import { sharedConnection } from '@/lib/inventory/hosts/connections';
import { HostLogReader } from '@/lib/monitoring/logs/host-reader';
import { signedIn } from '@/lib/monitoring/logs/open';
import { renamedLogOf } from '@/lib/monitoring/logs/renamed';
import { ServerLogReader } from '@/lib/monitoring/logs/server-reader';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import type { LogClock } from './log-hit';
import type { HostLog, LogSources } from './new-log-lines';

const CONNECT_MS = 6000;
const HOST_MS = 60_000;

function hostLog(conn: HostConnection, node: ResolvedNode): HostLog {
  const host = preferringRoot(conn);
  return {
    named: new HostLogReader(host, logOf(node)),
    async renamed() {
      const process = await processOf({ conn, signal: AbortSignal.timeout(HOST_MS) }, node);
      const path = process && (await renamedLogOf(host, process.pid, logOf(node)));
      return path ? new HostLogReader(host, path) : undefined;
    },
  };
}

/** Opens the ways to a node's log. Throws if its agent or controller is down, but not if that is only slow. */
export async function withLogSources<T>(
  clusterId: string,
  node: ResolvedNode,
  work: (sources: LogSources, clock: () => Promise<LogClock | undefined>) => Promise<T>,
): Promise<T> {
  let searched: HostLog | undefined;
  const onHost: LogSources['onHost'] = async (search) => {
    const conn = await sharedConnection(node.hostId, { timeoutMs: CONNECT_MS });
    return closeAfter(conn, () => {
      searched = hostLog(conn, node);
      return search(searched);
    });
  };
  const session = await signedIn(node, { clusterId }).catch(toAppError);
  if (isAppError(session)) {
    if (session.code !== 'DDB-TIMEOUT') throw session;
    return work(
      { server: { read: () => Promise.reject(session) }, onHost },
      async () => searched?.named.clock,
    );
  }
  const server = new ServerLogReader(session, node.alias);
  // A container may be in a different time zone from its host.
  const clock = async () => (await server.clock()) ?? searched?.named.clock;
  return closeAfter(server, () => work({ server: server.snapshot(), onHost }, clock));
}
