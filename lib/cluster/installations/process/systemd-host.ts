import type { NodeArgs } from '@/lib/cluster/records/node';
import { quote } from '@/lib/core/commands/quote';
import { PLAIN_USER } from '@/lib/core/names/user-names';
import { type LaunchedRole, launchedRoleOf } from '@/lib/core/topology/roles';
import { pathsOf } from '../paths';
import { belongingTo, findNode, hostProcessesCommand, parseScan, pathsCommand } from './process-scan';
import { type ClusterData, guardsCommand, isGuarded } from './systemd-guard';
import { parseUnitState, parseUnits, type UnitState, unitStateCommand, unitsCommand } from './systemd-scan';
import { parseShutdown, type ShutdownState, shutdownCommand, shutdownService } from './systemd-shutdown';
import { unitFile, unitName, unitPath } from './systemd-unit';

/** The state of one controller or agent and its unit on a host. */
export interface ServiceState {
  alias: string;
  role: LaunchedRole;
  unit: string;
  /** `not-installed`, or systemd's value: `enabled`, `disabled`, `masked`, … */
  file: string;
  /** `active`, `inactive`, `failed`, `activating`, … */
  active: string;
  /** A mask has replaced the unit file. */
  masked?: true;
  /** The unit file is not what Deck would write. */
  differs: boolean;
  /** The check of its data directories is missing or outdated. */
  unguarded?: true;
  /** For an agent with a unit: why a reboot would not stop its data and compute nodes in order. */
  shutdown?: Exclude<ShutdownState, 'ready' | 'undetermined'>;
  /** The process, if running. `outside` means that systemd does not supervise it. */
  process?: { pid: number; outside: boolean };
  /** What else runs the node: a unit with a different name, or supervisord. */
  other?: string;
  /** The owner of the installation's binary; absent if the binary is missing. */
  owner?: string;
}

export interface HostServices {
  systemd: boolean;
  services: ServiceState[];
}

const NODE = '@node';

function nodeCommand(node: NodeArgs, at: number): string {
  const unit = unitName(node);
  return [
    `echo '${NODE} ${at}'`,
    `${unitStateCommand(unit)} 2>/dev/null`,
    `printf 'OWNER\\t%s\\n' "$(stat -c %U ${quote(pathsOf(node).binary)} 2>/dev/null)"`,
    `printf 'UID\\t%s\\n' "$(stat -c %u ${quote(pathsOf(node).binary)} 2>/dev/null)"`,
    `printf 'FILE\\t%s\\n' "$(base64 ${quote(unitPath(unit))} 2>/dev/null | tr -d '\\n')"`,
    ...(node.role === 'agent' ? [shutdownCommand(unit)] : []),
    guardsCommand([node]),
    unitsCommand(node),
    pathsCommand(node),
  ].join('\n');
}

/** Returns a read-only command that inspects the units of these controllers and agents on one host. */
export function servicesCommand(nodes: NodeArgs[]): string {
  return [
    '[ -d /run/systemd/system ] && echo SYSTEMD',
    hostProcessesCommand(),
    ...nodes.map(nodeCommand),
    'true',
  ].join('\n');
}

function field(part: string, name: string): string {
  return new RegExp(`^${name}\\t(.*)$`, 'm').exec(part)?.[1] ?? '';
}

function processOf(part: string, node: NodeArgs, observed: UnitState): ServiceState['process'] {
  const found = findNode(belongingTo(parseScan(part)), node);
  return found ? { pid: found.pid, outside: found.pid !== observed.mainPid } : undefined;
}

function stateOf(
  processes: string,
  part: string,
  node: NodeArgs,
  nodes: NodeArgs[],
  data?: ClusterData,
): ServiceState {
  const observed = parseUnitState(part);
  const unit = unitName(node);
  const owner = field(part, 'OWNER');
  const unitUser = PLAIN_USER.test(owner) ? owner : field(part, 'UID');
  const content = Buffer.from(field(part, 'FILE'), 'base64').toString('utf8');
  const process = processOf(`${processes}\n${part}`, node, observed);
  const other = parseUnits(part, node).find((found) => found.role === node.role && found.unit !== unit)?.unit;
  const installed = content !== '';
  const shutdown = installed && node.role === 'agent' && parseShutdown(part, shutdownService(node, nodes));
  return {
    alias: node.alias,
    role: launchedRoleOf(node),
    unit,
    file: installed ? observed.file || 'static' : 'not-installed',
    ...(!installed && observed.load === 'masked' && { masked: true }),
    active: observed.active || 'inactive',
    differs: installed && owner !== '' && content !== unitFile(node, unitUser),
    ...(installed && !isGuarded(part, node, data) && { unguarded: true }),
    // Starting the agent's unit activates an idle shutdown service.
    ...((shutdown === 'outdated' || (shutdown === 'idle' && process)) && { shutdown }),
    ...(process && { process }),
    ...(other && { other }),
    ...(owner && { owner }),
  };
}

/** Reads the output of `servicesCommand` for the same nodes. With `data`, the units' lists of directories are compared too. */
export function parseServices(output: string, nodes: NodeArgs[], data?: ClusterData): HostServices {
  const [head = '', ...parts] = output.split(new RegExp(`^${NODE} \\d+$`, 'm'));
  return {
    systemd: /^SYSTEMD$/m.test(head),
    services: nodes.map((node, at) => stateOf(head, parts[at] ?? '', node, nodes, data)),
  };
}
