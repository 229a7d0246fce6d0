import 'server-only';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { CHECK_MS } from '@/lib/cluster/installations/remote';
import { openCommand, parsePermissions } from '@/lib/cluster/permissions/commands';
import { byInstallation, type Documents } from '@/lib/cluster/permissions/places';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { closeAfter } from '@/lib/core/async/closing';
import { type DirectoryState, describeDirectories, parseDirectories } from '@/lib/core/commands/directories';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { sharedConnection } from '@/lib/inventory/hosts/connections';
import { keptLogs, type MeasuredLogs, sizeCommand } from './log-growth';
import type { HostPermissions } from './permissions';
import { onHostOf } from './read-host';

export interface HostDirectories {
  host: string;
  homes: DirectoryState[];
  logs: MeasuredLogs[];
}

/** Reads the home directories and log sizes of these nodes of one host. */
export async function readDirectories(
  spec: ClusterSpec,
  nodes: [NodeArgs, ...NodeArgs[]],
  signal: AbortSignal,
): Promise<HostDirectories> {
  const logs = nodes.flatMap((node) => keptLogs(spec, node));
  const homes = [...new Set(nodes.map((node) => pathsOf(node).data))];
  const [described = '', ...sizes] = await onHostOf(nodes[0], { signal, label: 'measure logs' }, (runAll) =>
    runAll([describeDirectories(homes), ...logs.map(sizeCommand)]),
  );
  return {
    host: nodes[0].address,
    homes: parseDirectories(described),
    logs: logs.map((each, at) =>
      /^\d+$/.test(sizes[at] ?? '')
        ? { ...each, bytes: Number(sizes[at]) }
        : { ...each, bytes: undefined, failure: sizes[at] },
    ),
  };
}

/** Reads what other Linux users can enter. It runs as Deck's login, like the fix. */
export async function readPermissions(
  documents: Documents,
  nodes: [NodeArgs, ...NodeArgs[]],
  signal: AbortSignal,
): Promise<HostPermissions> {
  const [{ hostId, address: host }] = nodes;
  const command = byInstallation(nodes)
    .map((own) => `(${openCommand(own, documents)})`)
    .join('\n');
  const options = { timeoutMs: CHECK_MS, signal, label: 'read permissions' };
  const connection = await sharedConnection(hostId, { timeoutMs: CHECK_MS });
  const { stdout } = await closeAfter(connection, (conn) => conn.exec(command, options));
  const { open, stuck } = parsePermissions(stdout);
  return { host, open, stuck };
}
