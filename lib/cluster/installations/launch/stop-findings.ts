import type { LaunchCommands, LaunchDecision } from '@/lib/cluster/records/launch-decision';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Remedy } from '@/lib/core/text';
import { about } from './finding-subject';
import type { Inspection } from './inspect';
import { runsOthers, serversIn } from './launcher';
import { hasConsole } from './replay';
import { supervisorBlockers } from './supervisor-findings';
import { type Unknown, unknownLaunchers } from './unknown-launchers';

/** Returns the finding for a unit that the login cannot control. */
export function unitNeedsRoot(node: NodeArgs, unit: string): Finding {
  return finding.error('SYSTEMD-NEEDS-ROOT', {
    en: `${node.alias} runs under the systemd unit ${unit} on ${node.address}. Only root can control that unit, and the host’s credential cannot use sudo.`,
    zh: `${node.address} 上的 ${node.alias} 由 ${unit} 管理。只有 root 能控制该服务，而该主机的凭据没有 sudo 权限。`,
    ...about(node),
    remedy: {
      en: 'In Deck, give the host an SSH credential that can use sudo.',
      zh: '请为该主机配置具有 sudo 权限的凭据。',
    },
  });
}

/** Returns the finding for a process that the login can neither read nor signal. */
export function hiddenProcess(node: NodeArgs): Finding {
  return finding.error('LAUNCH-USER', {
    en: `${node.alias} is running on ${node.address}, but Deck cannot access its process. It probably belongs to another user.`,
    zh: `${node.alias} 正在 ${node.address} 上运行，但 Deck 无法访问其进程，该进程可能属于其他用户。`,
    ...about(node),
    remedy: {
      en: 'Give the host an SSH credential for the user who runs DolphinDB, or a credential with sudo.',
      zh: '请为该主机配置 DolphinDB 运行用户的凭据，或具有 sudo 权限的凭据。',
    },
  });
}

/** Returns the finding for a process that responds as a node, but does not run from the node's stored paths. */
export function otherPaths(node: NodeArgs, pid: number): Finding {
  return finding.error('LAUNCH-IDENTITY', {
    en: `Process ${pid} on ${node.address} responds as ${node.alias}, but its executable, home directory or config file is not the one that Deck has stored. Deck does not stop a process that it cannot identify.`,
    zh: `${node.address} 上的进程 ${pid} 以 ${node.alias} 的身份应答，但其可执行文件、主目录或配置文件与 Deck 的记录不符。Deck 不会停止无法确认身份的进程。`,
    ...about(node),
    remedy: {
      en: 'If you changed these paths on purpose, choose “Scan again…” on the cluster’s Overview. The nodes keep running. Otherwise stop that process on the host with SIGTERM, then start the node in Deck.',
      zh: '若是有意更改了这些路径，请在集群的概览页选择“重新扫描…”，节点不会停止。否则请在主机上用 SIGTERM 停止该进程，再在 Deck 中启动节点。',
      targets: ['operation rescan'],
    },
  });
}

/** Returns the finding for an administrator's commands that the login cannot run. */
export function commandsNeedRoot(node: NodeArgs): Finding {
  return finding.error('LAUNCH-COMMAND-ROOT', {
    en: `The start and stop commands of ${node.alias} run as root, but the credential of ${node.address} cannot use sudo.`,
    zh: `${node.alias} 的启停命令需以 root 身份执行，但 ${node.address} 的凭据没有 sudo 权限。`,
    ...about(node),
    remedy: {
      en: 'Give the host an SSH credential that can use sudo, or change the commands on the Maintenance → Services page.',
      zh: '请为该主机配置具有 sudo 权限的凭据，或在“运维 → 系统服务”页修改命令。',
      targets: ['page services'],
    },
  });
}

/** For a launcher that cannot be ended, or left, without stopping the node. */
const leaveLauncher: Remedy = {
  en: 'On the Maintenance → Services page, under “Start and stop commands”, enter commands that stop and start this node alone. If there are none, choose a time when this host’s nodes may be down. End the script that runs them first, so that it cannot start them again. Then stop any that still run with SIGTERM, and start them in Deck.',
  zh: '请在“运维 → 系统服务”页的“启停命令”中填写单独启停该节点的命令。若没有这样的命令，请选择允许该主机上的节点停机的时间，先结束运行它们的脚本以免节点被重新拉起，再用 SIGTERM 停止仍在运行的节点，最后在 Deck 中启动。',
  targets: ['operation launch-commands'],
};

function unknownBlocker(node: NodeArgs, { unit }: Inspection, { kind, text, row }: Unknown): Finding {
  const { alias, address } = node;
  const seen = [`${row.pid}: ${row.exe ?? row.name}`, row.cgroup && `cgroup ${row.cgroup}`].filter(Boolean);
  const subject = { ...about(node), seen: seen.join('\n') };
  const endLoop: Remedy = {
    en: `End the loop with “kill -KILL ${row.pid}” on the host. The node keeps running. Or enter the node’s own commands on the Maintenance → Services page, under “Start and stop commands”.`,
    zh: `请在主机上执行“kill -KILL ${row.pid}”结束该循环，节点会继续运行。也可在“运维 → 系统服务”页的“启停命令”中填写该节点的命令。`,
    targets: ['operation launch-commands'],
  };
  if (kind === 'loop')
    return finding.error('LAUNCH-WATCHDOG', {
      en: `${alias} on ${address} would start again after Deck stops it. ${text.en}`,
      zh: `Deck 停止 ${address} 上的 ${alias} 后，该节点会被重新拉起。${text.zh}`,
      ...subject,
      // A terminal or a unit may end with the loop, and take the node with it.
      remedy: row.terminal || unit?.endsWithProcess ? leaveLauncher : endLoop,
    });
  if (kind === 'namespace')
    return finding.error('LAUNCH-NAMESPACE', {
      en: `Deck cannot start ${alias} on ${address} again as it runs now. ${text.en} Without those mounts or that network, it could start on the wrong data.`,
      zh: `Deck 无法按当前方式重新启动 ${address} 上的 ${alias}。${text.zh}缺少这些挂载或网络时，节点可能使用错误的数据启动。`,
      ...subject,
      remedy: {
        en: 'Mount those paths on the host itself, so that Deck’s backups see them too. Or enter the commands that stop and start this node on the Maintenance → Services page, under “Start and stop commands”.',
        zh: '请在主机上直接挂载这些路径，使 Deck 的备份也能看到它们。也可在“运维 → 系统服务”页的“启停命令”中填写该节点的启停命令。',
        targets: ['operation launch-commands'],
      },
    });
  if (kind === 'terminal')
    return finding.error('LAUNCH-TERMINAL', {
      en: `Stopping ${alias} on ${address} could take other processes down. ${text.en}`,
      zh: `停止 ${address} 上的 ${alias} 可能导致其他进程一并退出。${text.zh}`,
      ...subject,
      remedy: leaveLauncher,
    });
  return finding.error('LAUNCH-UNKNOWN', {
    en: `Deck does not know what happens when ${alias} on ${address} stops. ${text.en} That program may restart the node, or stop other processes with it.`,
    zh: `Deck 无法确定停止 ${address} 上的 ${alias} 会有什么后果。${text.zh}该程序可能会重新拉起节点，或连带停止其他进程。`,
    ...subject,
    remedy: {
      en: 'On the Maintenance → Services page, under “Start and stop commands”, enter the commands that stop and start this node. If the program does nothing when the node exits, you can say so there instead.',
      zh: '请在“运维 → 系统服务”页的“启停命令”中填写该节点的停止和启动命令。若该程序在节点退出时不会做任何处理，也可在那里直接确认。',
      targets: ['operation launch-commands'],
    },
  });
}

/** Returns why an inspected process cannot be stopped safely. `stopped` names the nodes that will be down by then. Pure. */
export function stopBlockers(
  node: NodeArgs,
  found: Inspection,
  stopped: string[],
  { commands, accepted }: LaunchDecision = { accepted: [] },
): Finding[] {
  const { unit, root, settings } = found;
  if (!settings) return [hiddenProcess(node)];
  if (commands) return commands.root && !root ? [commandsNeedRoot(node)] : [];
  const unknown = unknownLaunchers(found, stopped).find(({ key }) => !accepted.includes(key));
  if (unknown) return [unknownBlocker(node, found, unknown)];
  return [
    ...(unit?.endsWithProcess && unit.uid === undefined && !root ? [unitNeedsRoot(node, unit.unit)] : []),
    ...supervisorBlockers(node, found, stopped),
  ];
}

/** Returns the warning for a node that `starter` would start at boot, although the run holds Deck's own services. */
export function notHeld(node: NodeArgs, starter: string): Finding {
  return finding.warning('LAUNCH-NOT-HELD', {
    en: `If ${node.address} reboots during this operation, ${starter} may start ${node.alias} before Deck has finished changing the node’s files. Deck cannot prevent this.`,
    zh: `若 ${node.address} 在本次操作期间重启，${starter} 可能在节点文件尚未改动完毕时启动 ${node.alias}，Deck 无法阻止。`,
    ...about(node),
    remedy: {
      en: 'Do not reboot the cluster’s hosts until the operation has finished.',
      zh: '操作完成之前请勿重启集群的主机。',
    },
  });
}

/** Returns what an administrator should know about how the process will be stopped. Pure. */
export function stopNotes(
  node: NodeArgs,
  { unit, supervision, settings, table }: Inspection,
  commands?: LaunchCommands,
): Finding[] {
  const { alias, address } = node;
  if (commands)
    return [
      finding.info('LAUNCH-COMMANDS', {
        en: `Deck stops and starts ${alias} with the commands that were entered on the Maintenance → Services page.`,
        zh: `Deck 使用“运维 → 系统服务”页中填写的命令启停 ${alias}。`,
        ...about(node),
        seen: `${commands.stop}\n${commands.start}`,
      }),
    ];
  if (supervision)
    return [
      finding.info('LAUNCH-SUPERVISED', {
        en: `Deck stops and starts ${alias} with supervisorctl. If the node has not exited after ${supervision.stopWaitSeconds} s (stopwaitsecs), supervisord kills it.`,
        zh: `Deck 通过 supervisorctl 启停 ${alias}。若其在 ${supervision.stopWaitSeconds} 秒（stopwaitsecs）内未退出，supervisord 会强制结束该进程。`,
        ...about(node),
      }),
    ];
  if (!unit?.launches && settings && hasConsole(settings.command))
    return [
      finding.info('LAUNCH-CONSOLE', {
        en: `${alias} runs with DolphinDB’s console. Deck will start it again in the background, with -console 0, and not in its terminal.`,
        zh: `${alias} 正以带控制台的方式运行。Deck 再次启动时会加上 -console 0 在后台运行，不再使用原来的终端。`,
        ...about(node),
      }),
    ];
  if (!unit?.launches) return [];
  const hasOthers = serversIn(table, unit).length > 1 || runsOthers(table, unit);
  if (unit.gentle && !hasOthers) return [];
  const text = hasOthers
    ? {
        en: `The systemd unit ${unit.unit} on ${address} runs other processes besides ${alias}. Deck stops only ${alias}, not the whole unit. When Deck later starts ${alias} again, systemd no longer monitors it and will not restart it after a crash. To restore automatic restarts, restart the whole unit.`,
        zh: `${address} 上的 systemd 服务 ${unit.unit} 除 ${alias} 外还运行着其他进程。Deck 只停止 ${alias}，不停止整个服务。此后 systemd 不会在 ${alias} 崩溃时自动将其拉起；如需恢复自动拉起，请重启整个服务。`,
      }
    : {
        en: `Deck stops ${alias} by sending SIGTERM directly to its process. This bypasses the ExecStop and KillMode settings of the systemd unit ${unit.unit}. The unit file is not changed.`,
        zh: `Deck 使用 SIGTERM 停止 ${alias}，并跳过 ${unit.unit} 的 ExecStop 和 KillMode。单元文件不会被修改。`,
      };
  return [finding.info('LAUNCH-UNIT', { ...text, ...about(node) })];
}
