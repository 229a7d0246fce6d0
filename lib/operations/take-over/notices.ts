import type { ServerProcess } from '@/lib/core/commands/processes';
import { hideSecrets } from '@/lib/core/config/secret-values';
import { finding } from '@/lib/core/findings/make-finding';
import { loginRemedy } from './check-access';
import { checkFile } from './check-files';
import { allMembers, type FoundCluster, type Member, membersOf, type SeenHost } from './clusters';
import { hasInstallation, type Started } from './installations';
import { groupByCause, type TakeOverFinding } from './repairs';
import { kindOf, type ProcessKind } from './standalone-processes';
import { orphanedNodes } from './unlisted';

/** Reports a process that looks like a standalone server and is not offered as one. */
function notOffered(kind: ProcessKind, about: { host: string; seen: string }): TakeOverFinding[] {
  if (kind === 'container')
    return [
      finding.info('TAKE-SINGLE', {
        en: 'This DolphinDB process runs in a container and appears to be a standalone server. Deck cannot manage standalone servers in containers.',
        zh: '该 DolphinDB 进程在容器中运行，从启动命令看是单节点。Deck 不支持管理容器中的单节点。',
        ...about,
        remedy: {
          en: 'Keep managing it with your container tools, or run it directly on the host and scan again.',
          zh: '请继续用容器工具管理它，或改为直接在主机上运行后重新扫描。',
        },
      }),
    ];
  if (kind === 'unmarked-node')
    return [
      finding.warning('TAKE-MODE', {
        en: 'This process is a cluster’s node according to its config file, but Deck needs the node’s mode on its command line.',
        zh: '该进程的配置文件表明它是集群中的节点，但 Deck 要求在启动命令中写明节点类型。',
        ...about,
        remedy: {
          en: 'Restart it with the -mode that its config file has, such as -mode controller, then scan again.',
          zh: '请在启动命令中加上与配置文件一致的 -mode（例如 -mode controller），重启后重新扫描。',
        },
      }),
    ];
  if (kind !== 'console' && kind !== 'script') return [];
  return [
    finding.info('TAKE-NOT-SERVICE', {
      en: 'This DolphinDB process is an interactive console or runs one script (-run). It ends with its terminal or script, so Deck leaves it alone.',
      zh: '该 DolphinDB 进程是交互式控制台，或正在执行一次性脚本（-run），会随终端或脚本结束而退出，因此 Deck 不接管它。',
      ...about,
      remedy: {
        en: 'If it is meant to be a server, start it in the background with startSingle.sh, or with -console 0 and without -run. Then scan again.',
        zh: '若要将其作为服务运行，请用 startSingle.sh 在后台启动，或加上 -console 0 并去掉 -run，然后重新扫描。',
      },
    }),
  ];
}

/** Reports a process that belongs to no installation that Deck could manage. */
function unplaced(host: SeenHost, process: ServerProcess): TakeOverFinding[] {
  const { pid, user, mode, container, args } = process;
  const about = { host: host.name, seen: `${host.name}: PID ${pid}, ${hideSecrets(args).join(' ')}` };
  const kind = kindOf(process, host);
  // Without its options, which may include a password.
  const seen = `${host.name}: PID ${pid}, ${process.exe || args[0]}`;
  if (kind !== 'node' && kind !== 'hidden') return notOffered(kind, { ...about, seen });
  if (container && !hasInstallation(process))
    return [
      finding.info('TAKE-CONTAINER', {
        en: 'Deck cannot manage this DolphinDB container, because the container has no dedicated directory for the node’s configuration, data and logs.',
        zh: 'DolphinDB 所在容器没有存放配置、数据和日志的独立目录，Deck 无法管理。',
        ...about,
      }),
    ];
  if (!hasInstallation(process)) {
    const item = finding.warning('TAKE-UNSEEN', {
      en: `Deck cannot see where DolphinDB is installed. DolphinDB runs as user ${user}, and Deck’s user ${host.user} does not have permission to inspect that process.`,
      zh: `DolphinDB 以用户 ${user} 运行，用户 ${host.user} 无权查看其安装位置。`,
      host: host.name,
      seen: `${host.name}: PID ${pid}${mode ? ` (${mode})` : ''}`,
    });
    return [{ ...item, ...loginRemedy(host, user) }];
  }
  return [];
}

/** Reports a controller or agent that its configuration file does not identify. */
function unidentified(host: SeenHost, { pid, role, user, config, args }: Started): TakeOverFinding[] {
  const isRead = config !== undefined && host.files[config] !== undefined;
  const reason = config && (host.unread?.[config] ?? (isRead ? undefined : 'No such file'));
  const about = {
    host: host.name,
    seen: `${host.name}: PID ${pid}, ${config ?? hideSecrets(args).join(' ')}${reason ? `: ${reason}` : ''}`,
  };
  if (isRead)
    return [
      finding.warning('TAKE-UNREAD', {
        en: 'The configuration file of a running controller or agent has no valid localSite (the node’s host, port and alias), so Deck cannot identify that node.',
        zh: '运行中的控制节点或代理节点的配置文件中没有有效的 localSite，Deck 无法识别该节点。',
        ...about,
        remedy: {
          en: 'Set localSite=host:port:alias in the file, then scan again.',
          zh: '请在该文件中设置 localSite=主机:端口:别名，然后重新扫描。',
        },
      }),
      ...checkFile(host, role, config, false),
    ];
  const item = finding.warning('TAKE-UNREAD', {
    en: 'Deck cannot read the configuration of a running controller or agent.',
    zh: 'Deck 无法读取运行中的控制节点或代理节点的配置文件。',
    ...about,
    remedy: {
      en: `Make sure that the node’s -config option names a file that ${user} can read, then scan again.`,
      zh: `请确认 -config 指定的文件存在且用户 ${user} 可读，然后重新扫描。`,
    },
  });
  return [user === host.user ? item : { ...item, ...loginRemedy(host, user) }];
}

/** Deck recognises nodes by the executable's name, and upgrades replace the file of that name. */
function renamedExecutables({ name, renamed = [] }: SeenHost): TakeOverFinding[] {
  return renamed.map(({ pid, executable, mode }) =>
    finding.warning('TAKE-RENAMED', {
      en: 'The DolphinDB executable on this host is not named dolphindb. Deck can manage the nodes only if the executable has that name.',
      zh: '节点的可执行文件名不是 dolphindb，Deck 无法管理以其他文件名运行的节点。',
      host: name,
      seen: `${name}: PID ${pid}, ${executable} (${mode})`,
      remedy: {
        en: 'Rename the executable file to dolphindb, also in the scripts or units that start it. A symbolic link with that name is not enough. Then restart the nodes, and scan again.',
        zh: '请将可执行文件重命名为 dolphindb，并同步修改启动脚本或 systemd 服务（仅创建符号链接无效）。然后重启节点并重新扫描。',
      },
    }),
  );
}

function withoutController({ host, site, controllers }: Member): TakeOverFinding {
  return finding.warning('TAKE-CONTROLLER', {
    en: `Deck found agents on the selected hosts, but the controllers of those agents (${controllers.join(', ')}) are not running on any selected host.`,
    zh: `Deck 在所选主机上找到了代理节点，但对应的控制节点未在这些主机上运行。这些控制节点是：${controllers.join('、')}。`,
    host: host.name,
    seen: `${host.name}: ${site.alias}`,
    remedy: {
      en: 'Also select the hosts that run the controllers, or start the controllers if they are down. Then scan the hosts again.',
      zh: '请同时选择控制节点所在主机，或启动控制节点，然后重新扫描。',
    },
  });
}

/** Reports what runs on the hosts and is in none of the clusters, with the reason. Pure. */
export function noticesOf(hosts: readonly SeenHost[], clusters: readonly FoundCluster[]): TakeOverFinding[] {
  const members = membersOf(hosts);
  const found = new Set(clusters.flatMap(allMembers).map(({ started }) => started));
  const leftovers = (host: SeenHost) =>
    host.installations
      .flatMap(({ started }) => started.filter((each) => !found.has(each)))
      .flatMap((started) => {
        const member = members.find((each) => each.started === started);
        return member ? withoutController(member) : unidentified(host, started);
      });
  return groupByCause(
    hosts.flatMap((host) => [
      ...host.processes.flatMap((process) => unplaced(host, process)),
      ...leftovers(host),
      ...orphanedNodes(host, clusters),
      ...renamedExecutables(host),
    ]),
  );
}
