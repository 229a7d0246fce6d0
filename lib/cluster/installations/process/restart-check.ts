import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ActionContext } from '@/lib/runs/action';
import { hostOf } from '../remote';
import { processOf, type RunningProcess } from './processes';

/** Two kernel clocks are compared, each accurate to 10 ms. The network delay to the host is longer than that. */
const MARGIN_MS = 500;

/** True when the process started after `since` (ISO, steady time). Compares ages, so neither the host's clock nor Deck's has to be right. */
export const startedSince = ({ began }: RunningProcess, since: string): boolean =>
  began > Date.parse(since) + MARGIN_MS;

/** True if this node's process started after `since`. */
export async function restarted(ctx: ActionContext, node: NodeArgs, since: string): Promise<boolean> {
  const process = await processOf(await hostOf(ctx, node.hostId), node);
  return process !== undefined && startedSince(process, since);
}

/** True if all these nodes' processes started after `since`. Always true without `since`. */
export async function allRestarted(
  ctx: ActionContext,
  nodes: NodeArgs[],
  since: string | undefined,
): Promise<boolean> {
  if (!since) return true;
  const all = await Promise.all(nodes.map((node) => restarted(ctx, node, since)));
  return all.every(Boolean);
}
