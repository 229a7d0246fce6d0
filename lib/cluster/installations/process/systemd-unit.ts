import type { NodeArgs } from '@/lib/cluster/records/node';
import { oneLine } from '@/lib/core/commands/quote';
import { sha256 } from '@/lib/core/hashes/sha256';
import { isStandaloneNode, launchedRoleOf } from '@/lib/core/topology/roles';
import { withoutConsole } from '../launch/replay';
import { ownPathsOf, pathsOf } from '../paths';

/** A number, because systemd 219 (CentOS 7) turns `infinity` into 65536. */
const OPEN_FILES = 1_048_576;

/** The command-line options that the package's start scripts use. */
export const usualOptions = {
  controller:
    '-console 0 -mode controller -home data -script dolphindb.dos -config config/controller.cfg -logFile log/controller.log -nodesFile config/cluster.nodes -clusterConfig config/cluster.cfg',
  agent:
    '-console 0 -mode agent -home data -script dolphindb.dos -config config/agent.cfg -logFile log/agent.log',
  single: '-console 0 -mode single',
} as const;

/** Returns the command line of the package's start script for a node. */
export function usualCommand(node: Pick<NodeArgs, 'role'>): string[] {
  const role = launchedRoleOf(node);
  return [isStandaloneNode({ role }) ? './dolphindb' : './../dolphindb', ...usualOptions[role].split(' ')];
}

/** Returns the file whose presence blocks an installation's units, so that a boot does not start partly replaced binaries. */
export function holdPath(dir: string): string {
  return `${ownPathsOf(dir).staging}/hold`;
}

/** Returns the unit name for an installation's controller or agent. Each installation on a host gets different names. */
export function unitName({ dir, role }: Pick<NodeArgs, 'dir' | 'role'>): string {
  const slug = dir
    .replace(/^\//, '')
    .replaceAll('/', '-')
    .replace(/[^\w.-]/g, '_');
  const ambiguous = /[^\w./]/.test(dir);
  const hash = ambiguous ? `-${sha256(dir).slice(0, 6)}` : '';
  return `ddb${role}-${slug}${hash}.service`;
}

/** Returns the name of the unit that stops the nodes of this agent's unit when the host shuts down. */
export const shutdownUnitName = (agentUnit: string): string =>
  `ddbshutdown-${agentUnit.replace(/^ddbagent-/, '')}`;

/** Escapes a value for a unit file: keeps it on one line and disables systemd's specifiers. */
export const unitValue = (text: string): string => oneLine(text).replaceAll('%', '%%');

/** Returns the unit file for a controller or agent. Unlike DolphinDB's example unit, systemd watches the process itself, not a script that exits at once. TERM goes to that process only, so data nodes outlive their agent; the shutdown service stops them before a reboot. KILL is never sent, because a safe shutdown can take minutes. The user is explicit. */
export function unitFile(node: NodeArgs, user: string): string {
  const { dir, alias, start } = node;
  const kind = launchedRoleOf(node);
  const { work, programs } = pathsOf(node);
  // A hand-started command has no quotes that a unit file would read differently (directories are plain words, V-PTH-07).
  const command = unitValue(withoutConsole(start?.command ?? usualCommand(node)).join(' '));
  const agentLines = `Wants=${shutdownUnitName(unitName(node))}\nAfter=${unitName({ dir, role: 'controller' })}\n`;
  return `[Unit]
Description=DolphinDB ${kind} ${unitValue(alias)}
Documentation=https://docs.dolphindb.com/
Wants=network-online.target
After=network-online.target
${kind === 'agent' ? agentLines : ''}StartLimitIntervalSec=0
ConditionPathExists=!${unitValue(holdPath(dir))}

[Service]
Type=simple
User=${unitValue(user)}
WorkingDirectory=${unitValue(work)}
Environment=LD_LIBRARY_PATH=${unitValue(programs)}
ExecStart=/bin/sh -c 'exec ${command} >> ${kind}.nohup 2>&1'
KillMode=process
KillSignal=SIGTERM
SendSIGKILL=no
TimeoutStopSec=600
OOMPolicy=continue
Restart=always
RestartSec=10
LimitNOFILE=${OPEN_FILES}
LimitNPROC=infinity
LimitCORE=infinity

[Install]
WantedBy=multi-user.target
`;
}

export function unitPath(unit: string): string {
  return `/etc/systemd/system/${unit}`;
}
