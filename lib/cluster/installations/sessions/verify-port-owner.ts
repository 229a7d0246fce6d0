import 'server-only';
import { hasLimitedReaders } from '@/lib/cluster/records/limited-readers';
import type { InstallPaths, NodeArgs } from '@/lib/cluster/records/node';
import { reportedFor } from '@/lib/cluster/records/reported-versions';
import { afresh } from '@/lib/core/async/answers';
import { closeAfter } from '@/lib/core/async/closing';
import { onShutdown } from '@/lib/core/async/shutdown';
import { asCannotTell, isAppError } from '@/lib/core/errors/errors';
import type { CannotTell } from '@/lib/core/findings/cannot-tell';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { sharedConnection } from '@/lib/inventory/hosts/connections';
import { db } from '@/lib/platform/db/client';
import { readMarker } from '../marker';
import { ownPathsOf } from '../paths';
import { readScan } from '../process/identify';
import { listenersCommand, ownersCommand, parseListeners, parseOwners } from '../process/port-scan';
import { belongingTo, findNode, scanCommand } from '../process/process-scan';
import { CHECK_MS } from '../remote';
import { isWithin, type ReportedIdentity } from './identity';
import { setPortVerifier, type Witness } from './port-verifier';
import { forgetVerified, verifyOnce } from './verified-process';

const CONNECT_MS = 3000;
const SCAN_MS = 4000;

/** Checks on the host whether the process that holds the node's port is that node. */
async function ownsPort(node: NodeArgs): Promise<boolean | CannotTell> {
  const { hostId, port } = node;
  try {
    const conn = await sharedConnection(hostId, { timeoutMs: CONNECT_MS, retrySudo: false });
    return await closeAfter(conn, async () => {
      const inspect = async (command: string) => (await conn.exec(command, { timeoutMs: SCAN_MS })).stdout;
      const seen = await inspect(`${scanCommand(node)}\n${listenersCommand}`);
      const own = findNode(
        belongingTo(await readScan({ conn, signal: AbortSignal.timeout(CHECK_MS) }, seen, [node])),
        node,
      );
      const listeners = parseListeners(seen).filter((each) => each.port === port);
      if (!own || listeners.length === 0) return false;
      const owners = parseOwners(listeners, await inspect(ownersCommand(listeners)));
      return owners.some(({ pid }) => pid === own.pid);
    });
  } catch (error) {
    return asCannotTell(error);
  }
}

async function clusterOf(
  { address, port, hostId, dir: ownDir }: NodeArgs,
  { home }: ReportedIdentity,
): Promise<string | undefined> {
  if (!home) return undefined;
  const all = await db().installation.findMany({
    select: {
      clusterId: true,
      hostId: true,
      dir: true,
      places: true,
      cluster: { select: { name: true, spec: true } },
    },
  });
  const own = all.find((each) => each.hostId === hostId && each.dir === ownDir);
  // In a chroot, a node can report the path that its own cluster has on other hosts.
  const here = all.filter(
    ({ clusterId, dir, places }) =>
      clusterId !== own?.clusterId && isWithin(home, (places as InstallPaths | null)?.data ?? dir),
  );
  const other = here.find(({ cluster: { spec } }) =>
    ClusterSpec.safeParse(spec).data?.nodes.some((node) => node.host === address && node.port === port),
  );
  if (!other) return undefined;
  return own && (await hasLimitedReaders(own.clusterId)) ? '' : other.cluster.name;
}

async function installedVersion({ hostId, dir }: NodeArgs): Promise<string | undefined> {
  try {
    const conn = await sharedConnection(hostId, { timeoutMs: CONNECT_MS, retrySudo: false });
    const text = await closeAfter(conn, () => conn.readFile(ownPathsOf(dir).marker, { timeoutMs: SCAN_MS }));
    const marker = readMarker(String(text));
    return marker?.package && (await reportedFor(marker.cluster.id, marker.package.version));
  } catch (error) {
    if (!isAppError(error)) throw error;
    return undefined;
  }
}

const onHosts: Witness = {
  ownsPort: (node, { remember }) =>
    remember ? verifyOnce(node, () => afresh(() => ownsPort(node))) : afresh(() => ownsPort(node)),
  clusterOf,
  installedVersion,
};

/** Enables the SSH check of nodes whose reported identity is inconclusive, until shutdown. */
export function startPortVerifier(): void {
  setPortVerifier(onHosts);
  onShutdown(forgetVerified);
}
