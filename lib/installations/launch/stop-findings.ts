import type { NodeArgs } from '@/lib/clusters/node';
import type { Finding } from '@/lib/finding';
import { finding } from '@/lib/make-finding';
import type { Text } from '@/lib/text';
import { about } from './about';
import type { Inspection } from './inspect';
import { unknownSupervisor } from './launcher';
import { ancestorsOf, isWorkerRow, type TableRow } from './process-table';

const namesIn = (rows: TableRow[]) =>
  rows.map(({ alias, mode, pid }) => alias ?? `${mode} (${pid})`).join(', ');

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

function supervisorBlockers(node: NodeArgs, { supervision, table, pid }: Inspection, stopped: string[]) {
  if (!supervision) return [];
  const { program, child, asGroup, stopSignal } = supervision;
  const blocker = (why: Text, remedy: Text) => [
    finding.error('LAUNCH-SUPERVISOR', {
      en: `supervisord runs ${node.alias} on ${node.address} as “${program}”. ${why.en}`,
      zh: `${node.address} 上的 ${node.alias} 由 supervisord 以“${program}”运行。${why.zh}`,
      ...about(node),
      remedy,
    }),
  ];
  if (!supervision.reachable)
    return blocker(
      {
        en: 'Deck cannot use supervisorctl on this host. Stopping the node’s process directly would not work, because supervisord would restart it.',
        zh: 'Deck 无法在该主机上使用 supervisorctl。直接停止节点进程也无效，因为 supervisord 会将其重新拉起。',
      },
      {
        en: 'Give the host an SSH credential that can use sudo or access the supervisord socket. Then check that supervisorctl works.',
        zh: '请为该主机配置具有 sudo 权限或可访问 supervisord 套接字的凭据，并确认 supervisorctl 可用。',
      },
    );
  const servers = table.filter((row) => row.mode && row.pid !== pid);
  const siblings = servers.filter((row) => !isWorkerRow(row) && ancestorsOf(table, row.pid).includes(child));
  if (siblings.length > 0)
    return blocker(
      {
        en: `The same [program] section in supervisord also runs ${namesIn(siblings)}, so the nodes cannot be stopped separately.`,
        zh: `supervisord 的同一个 [program] 还运行着 ${namesIn(siblings)}，因此无法单独停止其中的节点。`,
      },
      {
        en: 'Give each controller and agent its own [program] section in the supervisord configuration.',
        zh: '请为每个控制节点和代理节点单独配置 [program]。',
      },
    );
  const hit = servers.filter(
    (row) => asGroup && row.group === child.group && !stopped.includes(row.alias ?? ''),
  );
  if (hit.length > 0)
    return blocker(
      {
        en: `Because stopasgroup=true is set in supervisord, stopping this node also stops ${namesIn(hit)}.`,
        zh: `由于 supervisord 设置了 stopasgroup=true，停止该节点会同时停止 ${namesIn(hit)}。`,
      },
      {
        en: 'supervisord cannot stop this node without stopping other nodes. Select those nodes too when you stop or restart this one.',
        zh: '停止或重启该节点时，请同时选中会被 supervisord 一并停止的其他节点。',
      },
    );
  if (!/^(TERM|INT|15|2)$/.test(stopSignal))
    return blocker(
      {
        en: `supervisord stops the node with SIG${stopSignal}, which skips the safe shutdown.`,
        zh: `supervisord 使用 SIG${stopSignal} 停止节点，会跳过安全关机流程。`,
      },
      {
        en: 'Set stopsignal=TERM in the node’s [program] section of the supervisord configuration.',
        zh: '请在 supervisord 配置中该节点的 [program] 段设置 stopsignal=TERM。',
      },
    );
  return [];
}

function restarterBlockers(node: NodeArgs, { table, pid, loop, unit, supervision }: Inspection): Finding[] {
  const endsLoop = supervision || (unit?.launches && !unit.shared && unit.mainPid === loop?.pid);
  const parent = unknownSupervisor(table, pid) ?? (endsLoop ? undefined : loop);
  if (!parent) return [];
  return [
    finding.error('LAUNCH-WATCHDOG', {
      en: `Whenever node ${node.alias} exits, ${parent.name} (process ${parent.pid}) on ${node.address} restarts it.`,
      zh: `${node.address} 上的 ${parent.name}（进程 ${parent.pid}）会在 ${node.alias} 退出后将其重新拉起。`,
      ...about(node),
      remedy: {
        en: 'Stop the watchdog process that restarts the node, but leave the node running. Then try again. If you still want automatic restarts, use a systemd unit or supervisord instead of the watchdog.',
        zh: '请结束自动拉起该节点的守护进程（不要停止节点），然后重试。如仍需自动拉起，请改用 systemd 服务或 supervisord。',
      },
    }),
  ];
}

/** Returns why an inspected process cannot be stopped safely. `stopped` names the nodes that will be down by then. Pure. */
export function stopBlockers(node: NodeArgs, found: Inspection, stopped: string[]): Finding[] {
  const { unit, root, settings } = found;
  if (!settings) return [hiddenProcess(node)];
  return [
    ...(unit?.endsWithProcess && unit.uid === undefined && !root ? [unitNeedsRoot(node, unit.unit)] : []),
    ...supervisorBlockers(node, found, stopped),
    ...restarterBlockers(node, found),
  ];
}

/** Returns the warning for a program whose stop settings on disk may not be the ones in effect. */
export function unloadedEdits(node: NodeArgs, group: string): Finding {
  return finding.warning('LAUNCH-SUPERVISOR-EDITED', {
    en: `supervisord has not loaded your changes to the configuration of ${node.alias}. It will stop and start the node with the old settings, including the old stopwaitsecs.`,
    zh: `supervisord 尚未加载对 ${node.alias} 的配置所做的修改，仍会按旧配置（包括旧的 stopwaitsecs）启停该节点。`,
    ...about(node),
    remedy: {
      en: `To load the changes, stop the node in Deck, then run “supervisorctl update ${group}” on the host. If that does not start the node, start it in Deck.`,
      zh: `如需加载修改，请先在 Deck 中停止该节点，再在主机上执行“supervisorctl update ${group}”。若节点未随之启动，请在 Deck 中启动。`,
    },
  });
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
export function stopNotes(node: NodeArgs, { unit, supervision }: Inspection): Finding[] {
  const { alias, address } = node;
  if (supervision)
    return [
      finding.info('LAUNCH-SUPERVISED', {
        en: `Deck stops and starts ${alias} with supervisorctl. If the node has not exited after ${supervision.stopWaitSeconds} s (stopwaitsecs), supervisord kills it.`,
        zh: `Deck 通过 supervisorctl 启停 ${alias}。若其在 ${supervision.stopWaitSeconds} 秒（stopwaitsecs）内未退出，supervisord 会强制结束该进程。`,
        ...about(node),
      }),
    ];
  if (!unit?.launches || (unit.gentle && !unit.shared)) return [];
  const text = unit.shared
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
