import type { ServerProcess } from '@/lib/core/commands/processes';
import { finding } from '@/lib/core/make-finding';
import { loginRemedy } from './check-access';
import { checkFile } from './check-files';
import { allMembers, type FoundCluster, type Member, membersOf, type SeenHost } from './clusters';
import { hasInstallation, type Started } from './installations';
import { groupByCause, type TakeOverFinding } from './repairs';
import { orphanedNodes } from './unlisted';

const CLUSTER_MODES = ['controller', 'agent', 'datanode', 'computenode'];

/** Without -mode, a server is standalone unless its config file says otherwise. */
function standalone({ mode, args }: ServerProcess, about: { host: string; seen: string }): TakeOverFinding[] {
  // The same executable is also DolphinDB's terminal client.
  if (args.includes('-remoteHost') || args.includes('-remotePort')) return [];
  if (mode)
    return [
      finding.info('TAKE-SINGLE', {
        en: 'This is a standalone DolphinDB server. Deck cannot manage standalone servers yet, only clusters with a controller.',
        zh: '这是单节点模式的 DolphinDB。Deck 暂不支持管理单节点，只能管理带控制节点的集群。',
        ...about,
        remedy: {
          en: 'Keep starting and stopping this server as you do now. If it uses a cluster’s binaries, stop it before you upgrade that cluster.',
          zh: '请继续按现有方式启停该服务。若它与某个集群共用程序文件，请在升级该集群前先停止它。',
        },
      }),
    ];
  return [
    finding.info('TAKE-SINGLE', {
      en: 'This DolphinDB process has no -mode option, so Deck treats it as a standalone server. Deck cannot manage standalone servers yet, only clusters with a controller.',
      zh: '该 DolphinDB 进程的启动命令中没有 -mode，Deck 将其视为单节点。Deck 暂不支持管理单节点，只能管理带控制节点的集群。',
      ...about,
      remedy: {
        en: 'If its config file makes it a controller or an agent, restart it with -mode controller or -mode agent, then scan again. Otherwise keep starting and stopping it as you do now.',
        zh: '若其配置文件将它设为控制节点或代理节点，请在启动命令中加上 -mode controller 或 -mode agent 后重启，然后重新扫描；否则请继续按现有方式启停它。',
      },
    }),
  ];
}

/** Reports a process that belongs to no installation that Deck could manage. */
function unplaced(host: SeenHost, process: ServerProcess): TakeOverFinding[] {
  const { pid, user, mode, container, args } = process;
  const about = { host: host.name, seen: `${host.name}: PID ${pid}, ${args.join(' ')}` };
  if (!CLUSTER_MODES.includes(mode ?? '')) return standalone(process, about);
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
      seen: `${host.name}: PID ${pid} (${mode})`,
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
    seen: `${host.name}: PID ${pid}, ${config ?? args.join(' ')}${reason ? `: ${reason}` : ''}`,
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
        en: 'Rename the executable file to dolphindb. A symbolic link with that name is not enough. Then restart the nodes so that they run the renamed file, and scan again.',
        zh: '请将可执行文件重命名为 dolphindb（仅创建符号链接无效），用重命名后的文件重启节点，然后重新扫描。',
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
      zh: '请同时勾选控制节点所在主机，或启动控制节点，然后重新扫描。',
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
