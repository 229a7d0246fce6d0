import { decisionFor, type LaunchDecision } from '@/lib/cluster/records/launch-decision';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { closeAfter } from '@/lib/core/async/closing';
import { isLaunched } from '@/lib/core/topology/roles';
import { sharedConnection } from '@/lib/inventory/hosts/connections';
import type { ActionContext, HostContext } from '@/lib/runs/action';
import { pathsOf } from '../paths';
import { serviceOf } from '../process/compose';
import { processOf } from '../process/processes';
import { usualCommand } from '../process/systemd-unit';
import { type Inspection, inspectProcess, launcherOf } from './inspect';
import { type Link, replacePath } from './links';
import { DEFAULT_START, type ProcessSettings, toBytes, variableOf } from './settings';
import { type LaunchRecord, launchStore } from './store';

/** Returns the record of an inspected process, or undefined if its settings could not be read. */
export function recordOf(node: NodeArgs, found: Inspection): LaunchRecord | undefined {
  const { alias, role, hostId, address, dir } = node;
  const { settings, unit, unitFiles, pid, pidFiles } = found;
  const started = unit && { unitStartedAt: unit.startedAt };
  return (
    settings && {
      alias,
      role,
      hostId,
      address,
      dir,
      launcher: launcherOf(found),
      ...started,
      unitFiles,
      settings,
      ...(pidFiles.length > 0 && { pidFiles: { pid, paths: pidFiles } }),
    }
  );
}

/** Inspects a controller or agent if it is running outside a container. */
export async function inspectNode(ctx: HostContext, node: NodeArgs): Promise<Inspection | undefined> {
  const process = serviceOf(node) ? undefined : await processOf(ctx, node);
  return process && inspectProcess(ctx, node, process);
}

/** Stores how an inspected process runs. */
export async function saveLaunch(ctx: ActionContext, node: NodeArgs, found: Inspection | undefined) {
  const record = found && recordOf(node, found);
  const proven = record && (await ownRecord(ctx, node))?.proven;
  if (record) await launchStore().save(ctx.clusterId, { ...record, ...(proven && { proven }) });
  return record;
}

/** Returns the record of a node's last process on its present host. */
export async function ownRecord(ctx: ActionContext, node: NodeArgs): Promise<LaunchRecord | undefined> {
  const records = await launchStore().records(ctx.clusterId);
  return records.find(({ alias, hostId }) => alias === node.alias && hostId === node.hostId);
}

/** Returns what an administrator has decided about a node's launcher. */
export const decisionOn = async ({ clusterId }: ActionContext, node: NodeArgs): Promise<LaunchDecision> =>
  decisionFor(await launchStore().decisions(clusterId), node);

/** True for a process that Deck started with the login's defaults. */
export const hasDefaults = ({ settings }: LaunchRecord): boolean =>
  variableOf(settings, DEFAULT_START) !== undefined;

/** A record to start a node from. `own`: its last process here. `moved`: its last process on another host. `peer`: another node's. */
export interface Template {
  record: LaunchRecord;
  source: 'own' | 'moved' | 'peer';
}

/** A run's own connections reach only the hosts of its plan. */
async function inspectElsewhere(ctx: ActionContext, node: NodeArgs) {
  const conn = await sharedConnection(node.hostId, { timeoutMs: 5000, signal: ctx.signal });
  return closeAfter(conn, () => inspectNode({ ...ctx, conn }, node));
}

/** A cluster that an older Deck took over has no records until its first stop, so its running nodes are read. */
async function liveRecord(ctx: ActionContext, peers: NodeArgs[]): Promise<LaunchRecord | undefined> {
  for (const peer of peers.slice(0, 3)) {
    const found = await inspectElsewhere(ctx, peer).catch(() => ctx.signal.throwIfAborted());
    const record = found ? recordOf(peer, found) : undefined;
    if (record) return record;
  }
  return undefined;
}

/** Finds the record to start a stopped node from. A node without one uses a peer's, preferably with the same role and host. */
export async function templateFor(ctx: ActionContext, node: NodeArgs): Promise<Template | undefined> {
  const store = launchStore();
  const rank = ({ alias, role, hostId }: Pick<NodeArgs, 'alias' | 'role' | 'hostId'>) =>
    (alias === node.alias && role === node.role ? 4 : 0) +
    (role === node.role ? 2 : 0) +
    (hostId === node.hostId ? 1 : 0);
  const best = <T extends Parameters<typeof rank>[0]>(all: T[]) => all.toSorted((a, b) => rank(b) - rank(a));
  const [stored] = best(await store.records(ctx.clusterId));
  const peers = async () =>
    (await store.nodes(ctx.clusterId)).filter((each) => isLaunched(each) && rank(each) < 7);
  const record = stored ?? (await liveRecord(ctx, best(await peers())));
  if (!record) return undefined;
  if (rank(record) < 6) return { record, source: 'peer' };
  return {
    record,
    source: rank(record) === 7 && record.dir === node.dir && !record.onOldSystem ? 'own' : 'moved',
  };
}

/** These describe a login session or a supervisor, not the node. */
const OF_LAUNCHER =
  /^(SSH_\w+|XDG_\w+|SUDO_\w+|SUPERVISOR_\w+|INVOCATION_ID|JOURNAL_STREAM|SYSTEMD_EXEC_PID|HOSTNAME)=/;

/** Returns a template's settings as they apply to this node: with its own address, directory and, for a new node, command line. Pure. */
export function settingsFor(node: NodeArgs, { record, source }: Template): ProcessSettings {
  const { settings } = record;
  if (source === 'own') return settings;
  const here = (text: string) => replacePath(text, [toBytes(record.dir), toBytes(node.dir)]);
  const environment = settings.environment
    .filter((entry) => source === 'moved' || !OF_LAUNCHER.test(entry))
    .map(here);
  const { stdout, stderr, links = [], ...rest } = settings;
  const common = { ...rest, links: links.map(([path, target]): Link => [here(path), here(target)]) };
  if (source === 'moved') {
    const site = (arg: string, at: number) =>
      settings.command[at - 1] === '-localSite'
        ? arg.replace(/^[^:]*:\d+/, `${node.address}:${node.port}`)
        : arg;
    const outputs = { ...(stdout && { stdout: here(stdout) }), ...(stderr && { stderr: here(stderr) }) };
    return {
      ...common,
      ...outputs,
      environment,
      cwd: here(settings.cwd),
      command: settings.command.map(site).map(here),
    };
  }
  const { work, programs } = pathsOf(node);
  const libraries = variableOf({ environment }, 'LD_LIBRARY_PATH');
  const own = toBytes(programs);
  const isListed = common.links.reduce(replacePath, libraries ?? '').includes(own);
  const path = isListed ? libraries : [own, libraries].filter(Boolean).join(':');
  return {
    ...common,
    // Two nodes should not be pinned to the same CPUs.
    scheduling: {},
    environment: [
      ...environment.filter((entry) => !entry.startsWith('LD_LIBRARY_PATH=')),
      `LD_LIBRARY_PATH=${path}`,
    ],
    cwd: toBytes(work),
    command: (node.start?.command ?? usualCommand(node)).map(toBytes),
  };
}
