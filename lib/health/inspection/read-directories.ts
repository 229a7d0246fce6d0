import 'server-only';
import { pathsOf } from '@/lib/cluster/installations/paths';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { type DirectoryState, describeDirectories, parseDirectories } from '@/lib/core/commands/directories';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { keptLogs, type MeasuredLogs, sizeCommand } from './log-growth';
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
