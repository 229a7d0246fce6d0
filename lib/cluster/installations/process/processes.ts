import type { InstalledAt, NodeArgs } from '@/lib/cluster/records/node';
import { steadyNow } from '@/lib/platform/db/steady-clock';
import { type CheckContext, runCheck } from '../remote';
import { asCheck, withListing } from './host-listing';
import { readScan } from './identify';
import { listenersCommand, ownersCommand, type PortOwner, parseListeners, parseOwners } from './port-scan';
import {
  belongingTo,
  findNode,
  type ProcessScan,
  pathsCommand,
  runningBinary,
  type ScannedProcess,
} from './process-scan';

export interface RunningProcess extends ScannedProcess {
  /** Its start time, in ms of steady time. */
  began: number;
}

/** Lists a host's DolphinDB processes and compares them with an installation. Pass the `nodes` that you will look for. */
export const scanProcesses = async (
  ctx: CheckContext,
  at: InstalledAt,
  nodes: readonly NodeArgs[] = [],
): Promise<ProcessScan> =>
  readScan(ctx, await withListing(asCheck(ctx, 'list processes'), [pathsCommand(at)]), nodes);

/** Returns the processes that run an installation's executable, including those of other clusters. */
export const usersOfBinary = async (
  ctx: CheckContext,
  at: InstalledAt,
  nodes: readonly NodeArgs[] = [],
): Promise<ScannedProcess[]> => runningBinary(await scanProcesses(ctx, at, nodes));

/** Returns the processes that run an installation's executable in its home directory. */
export async function processesOf(
  ctx: CheckContext,
  at: InstalledAt,
  nodes: readonly NodeArgs[] = [],
): Promise<RunningProcess[]> {
  return runningIn(await scanProcesses(ctx, at, nodes));
}

export function runningIn(scan: ProcessScan): RunningProcess[] {
  const now = steadyNow().getTime();
  return belongingTo(scan).map((process) => ({ ...process, began: now - process.ageMs }));
}

/** Returns the process of one node; undefined when it has none. */
export async function processOf(ctx: CheckContext, node: NodeArgs) {
  return findNode(await processesOf(ctx, node, [node]), node);
}

/** Returns the processes listening on these ports. A free port has no entry. */
export async function portOwners(ctx: CheckContext, ports: number[]): Promise<PortOwner[]> {
  const all = parseListeners(await runCheck(ctx, listenersCommand, 'list listening ports'));
  const taken = all.filter(({ port }) => ports.includes(port));
  if (taken.length === 0) return [];
  return parseOwners(taken, await runCheck(ctx, ownersCommand(taken), 'find port owners'));
}
