import type { InstalledAt, NodeArgs } from '@/lib/clusters/node';
import { steadyNow } from '@/lib/db/steady-clock';
import type { HostContext } from '@/lib/runs/action';
import { runCheck } from '../remote';
import { listenersCommand, ownersCommand, type PortOwner, parseListeners, parseOwners } from './port-scan';
import { belongingTo, findNode, parseScan, type ScannedProcess, scanCommand } from './process-scan';

export interface RunningProcess extends ScannedProcess {
  /** Its start time, in ms of steady time. */
  began: number;
}

/** Returns the running processes of an installation, by working directory, executable and command line. */
export async function processesOf(ctx: HostContext, at: InstalledAt): Promise<RunningProcess[]> {
  const own = belongingTo(parseScan(await runCheck(ctx, scanCommand(at), 'list processes')));
  const now = steadyNow().getTime();
  return own.map((process) => ({ ...process, began: now - process.ageMs }));
}

/** Returns the process of one node; undefined when it has none. */
export async function processOf(ctx: HostContext, node: NodeArgs) {
  return findNode(await processesOf(ctx, node), node.role, node.alias);
}

/** Returns the processes listening on these ports. A free port has no entry. */
export async function portOwners(ctx: HostContext, ports: number[]): Promise<PortOwner[]> {
  const all = parseListeners(await runCheck(ctx, listenersCommand, 'list listening ports'));
  const taken = all.filter(({ port }) => ports.includes(port));
  if (taken.length === 0) return [];
  return parseOwners(taken, await runCheck(ctx, ownersCommand(taken), 'find port owners'));
}
