import 'server-only';
import { processOf } from '@/lib/cluster/installations/process/processes';
import { type CheckContext, runCheck } from '@/lib/cluster/installations/remote';
import type { NodeArgs } from '@/lib/cluster/records/node';

export interface NodeProcess {
  pid: number;
  startedAt: string;
  command: string[];
  /** Read only for its secrets and its time zone. Never part of a bundle. */
  environment: string[];
  isEnvironmentRead: boolean;
  inContainer: boolean;
}

/** Identifies a node's process on its host. Returns undefined if it has none. */
export async function surveyNode(ctx: CheckContext, node: NodeArgs): Promise<NodeProcess | undefined> {
  const process = await processOf(ctx, node);
  if (!process) return undefined;
  const { pid, startedAt, args, container } = process;
  const packed = await runCheck(ctx, `base64 /proc/${pid}/environ || echo '!'`, 'read the environment');
  const environment = Buffer.from(packed, 'base64').toString().split('\0');
  const isEnvironmentRead = !packed.includes('!');
  return { pid, startedAt, command: args, environment, isEnvironmentRead, inContainer: container === true };
}
