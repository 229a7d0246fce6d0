import 'server-only';
import { logOf, outputsOf, pathsOf } from '@/lib/cluster/installations/paths';
import type { ResolvedNode } from '@/lib/cluster/records/resolve-nodes';
import type { LogKind } from './types';

/** Returns the path of a node's log file of this kind, or undefined if such nodes have none. */
export function logPath(node: ResolvedNode, kind: LogKind): string | undefined {
  const outputs = outputsOf(node);
  if (kind === 'log') return logOf(node);
  if (kind === 'output') return outputs.at(-1);
  if (kind === 'errors') return outputs.length > 1 ? outputs[0] : undefined;
  return node.role === 'agent' ? undefined : `${pathsOf(node).log}/${node.alias}_job.log`;
}
