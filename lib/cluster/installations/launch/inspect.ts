import type { NodeArgs } from '@/lib/cluster/records/node';
import { type ServerProcess, TICKS } from '@/lib/core/commands/processes';
import type { HostContext } from '@/lib/runs/action';
import { asCheck, withListing } from '../process/host-listing';
import { parseUnits, unitsCommand } from '../process/systemd-scan';
import { querying, runCheck } from '../remote';
import { canBeOwnUnit, type Launcher, type UnitFacts, type UnitRole, unitRole } from './launcher';
import { linksCommand, parseLinks } from './links';
import { type ParentShell, shellsAbove } from './parent-shells';
import { parsePidFiles, pidFilesCommand } from './pid-files';
import { parsePrivateView, privateViewCommand } from './private-view';
import { ancestorsOf, parseTable, type TableRow, tableCommand } from './process-table';
import {
  fieldOf,
  type Limits,
  type ProcessSettings,
  parseLimits,
  parseSettings,
  settingsCommand,
  toBytes,
} from './settings';
import { type Supervision, supervisionOf } from './supervisor';
import { hasExitHooks, hungUpWith } from './terminal';
import { unitFacts } from './units';

/** The processes and services on a host that are relevant to one node. */
export interface HostView {
  /** The credential can become root. */
  root: boolean;
  /** Seconds since boot. */
  uptime: number;
  table: TableRow[];
  /** Unit files that run this node's role in its working directory. */
  unitFiles: string[];
}

/** How a running controller or agent was started, and what supervises it. */
export interface Inspection extends HostView {
  pid: number;
  /** Absent if the login may not read them. */
  settings?: ProcessSettings;
  unit?: UnitFacts & UnitRole;
  supervision?: Supervision;
  /** The shells among its ancestors, nearest first. */
  shells: ParentShell[];
  /** The other programs that a hangup of its terminal would kill. */
  hungUp?: TableRow[];
  /** Its tmux runs a command when a pane ends. */
  exitHooks?: boolean;
  /** The mounts, or the network, that only it sees. */
  privateView?: string[];
  /** The files that hold its pid. */
  pidFiles: string[];
}

const readView = (ctx: HostContext, node: NodeArgs, label: string, more: string[] = []): Promise<string> =>
  withListing(asCheck(ctx, label), [...more, `echo "SELF $(id -u)"\n${unitsCommand(node)}`], tableCommand());

const parseView = (output: string, node: NodeArgs): HostView => ({
  root: fieldOf(output, 'SELF') === '0',
  uptime: Number(fieldOf(output, 'UPTIME')),
  table: parseTable(output),
  unitFiles: parseUnits(output, node).flatMap(({ unit, role }) => (role === node.role ? [unit] : [])),
});

/** Lists the processes and services of a node's host. */
export async function viewHost(ctx: HostContext, node: NodeArgs): Promise<HostView> {
  return parseView(await readView(ctx, node, 'list processes and services'), node);
}

/** A unit can run a process outside its cgroup (`su -` opens a session), or keep retrying while a process started by hand holds the port. */
async function unitOf(ctx: HostContext, node: NodeArgs, view: HostView, pid: number) {
  const { table, unitFiles } = view;
  const service = table.find((row) => row.pid === pid)?.service;
  const around = service && (await unitFacts(ctx, service));
  const found = around && { ...around, ...unitRole(table, pid, around) };
  if (found?.launches) return found;
  const chain = [pid, ...ancestorsOf(table, pid).map((row) => row.pid)];
  const stored = node.start?.unit ? [node.start.unit] : [];
  for (const unit of new Set([...unitFiles, ...stored].filter(canBeOwnUnit))) {
    const facts = await unitFacts(ctx, { unit });
    if (chain.includes(facts.mainPid) || (facts.active === 'activating' && !found?.endsWithProcess))
      return { ...facts, ...unitRole(table, pid, facts) };
  }
  return found;
}

async function readProcess(ctx: HostContext, node: NodeArgs, process: ServerProcess): Promise<Inspection> {
  const { pid } = process;
  const output = await readView(ctx, node, `inspect ${node.alias}`, [
    `${settingsCommand(pid)}\n${linksCommand(pid)}\n${pidFilesCommand(node, pid)}\n${privateViewCommand(pid)}`,
  ]);
  const view = parseView(output, node);
  const settings = parseSettings(output, Number(process.startedAt) / TICKS);
  const supervision = settings && (await supervisionOf(ctx, view.table, pid, settings));
  const unit = supervision ? undefined : await unitOf(ctx, node, view, pid);
  return {
    ...view,
    pid,
    ...(settings && { settings: { ...settings, links: parseLinks(output, toBytes(node.dir)) } }),
    ...(supervision && { supervision }),
    ...(unit && { unit }),
    shells: await shellsAbove(ctx, view.table, pid),
    hungUp: await hungUpWith(ctx, view.table, pid),
    exitHooks: settings && (await hasExitHooks(ctx, view.table, pid, settings)),
    privateView: parsePrivateView(output),
    pidFiles: parsePidFiles(output),
  };
}

/** Prints `alive` unless the process has exited, or is a zombie. */
export const aliveCommand = (pid: number): string =>
  `grep -qas . /proc/${pid}/cmdline && echo alive || [ $? -le 2 ]`;

/**
 * Inspects a controller or agent. Changes nothing. Returns undefined if the process exits before the end, because
 * what was read of it would pass for a hidden process or an unknown launcher.
 */
export async function inspectProcess(
  ctx: HostContext,
  node: NodeArgs,
  process: ServerProcess,
): Promise<Inspection | undefined> {
  const found = readProcess(ctx, node, process);
  await found.catch(() => ctx.signal.throwIfAborted());
  return (await runCheck(ctx, aliveCommand(process.pid), 'check the process')) ? found : undefined;
}

/** Returns what launched an inspected process. */
export function launcherOf({ unit, supervision }: Inspection): Launcher {
  if (supervision) return { kind: 'supervisor', program: supervision.program, control: supervision.control };
  if (!unit?.launches) return { kind: 'direct' };
  return { kind: 'unit', unit: unit.unit, ...(unit.uid !== undefined && { uid: unit.uid }) };
}

/** The user that Deck works as on a host. */
export interface Login {
  user: string;
  uid: number;
  limits: Limits;
  prlimit: boolean;
  /** `env -S` works (coreutils 8.30 and later). */
  envSplits: boolean;
}

/** Returns the user that Deck works as on a host, and that user's capabilities. */
export async function loginOf(ctx: HostContext): Promise<Login> {
  const command = `echo "UID $(id -u)"; printf 'USER %s\\n' "$(id -un)"; cat /proc/self/limits; command -v prlimit >/dev/null && echo 'PRLIMIT 1'; env '-Sa=1 true' 2>/dev/null && echo 'SPLITS 1'; true`;
  const { stdout } = await ctx.conn.exec(command, { ...querying(ctx, 'check the login'), newSession: true });
  return {
    user: fieldOf(stdout, 'USER') ?? '',
    uid: Number(fieldOf(stdout, 'UID')),
    limits: parseLimits(stdout),
    prlimit: fieldOf(stdout, 'PRLIMIT') === '1',
    envSplits: fieldOf(stdout, 'SPLITS') === '1',
  };
}
