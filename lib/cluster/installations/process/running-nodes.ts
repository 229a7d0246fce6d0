import type { InstalledAt, NodeArgs } from '@/lib/cluster/records/node';
import type { CheckContext } from '../remote';
import { findNode } from './process-scan';
import { processesOf, type RunningProcess } from './processes';

export interface Running {
  node: NodeArgs;
  process: RunningProcess;
}

/** Returns those `nodes` of one host's installations that have a process. */
export async function runningNodes(
  ctx: CheckContext,
  installations: (InstalledAt & { nodes: NodeArgs[] })[],
): Promise<Running[]> {
  const found = await Promise.all(installations.map((at) => processesOf(ctx, at, at.nodes)));
  return installations.flatMap(({ nodes }, at) =>
    nodes.flatMap((node) => {
      const process = findNode(found[at] ?? [], node);
      return process ? { node, process } : [];
    }),
  );
}
