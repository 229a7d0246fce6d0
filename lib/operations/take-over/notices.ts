import type { ServerProcess } from '@/lib/commands/processes';
import type { Finding } from '@/lib/finding';
import { say } from '@/lib/say';
import type { Text } from '@/lib/text';
import { allMembers, type FoundCluster, membersOf, type SeenHost } from './clusters';
import { isPlaced } from './installations';

/** Why a process belongs to no installation that Deck could manage. */
function reasonOf(process: ServerProcess): { rule: string; message: Text; remedy?: Text } | undefined {
  const { pid, user, mode, container } = process;
  if (container && !isPlaced(process))
    return {
      rule: 'TAKE-CONTAINER',
      message: {
        en: `Process ${pid} runs in a container that has no directory of its own for configuration, data and log. Deck needs one, as containers of clusters have it.`,
        zh: `进程 ${pid} 所在容器没有存放配置、数据和日志的独立目录，Deck 无法管理。`,
      },
    };
  if (!isPlaced(process))
    return {
      rule: 'TAKE-UNSEEN',
      message: {
        en: `Process ${pid} belongs to ${user}; Deck may not see where it lies.`,
        zh: `进程 ${pid} 属于用户 ${user}，Deck 无权查看其安装位置。`,
      },
      remedy: {
        en: `Give the host a credential for ${user} or one with sudo.`,
        zh: `请为该主机配置 ${user} 的凭据，或具有 sudo 权限的凭据。`,
      },
    };
  if (mode === 'controller' || mode === 'agent' || mode === 'datanode' || mode === 'computenode')
    return undefined;
  return {
    rule: 'TAKE-SINGLE',
    message: {
      en: `Process ${pid} is a server on its own, not part of a cluster.`,
      zh: `进程 ${pid} 为单节点服务，不属于任何集群。`,
    },
  };
}

function processNotices({ name, processes }: SeenHost): Finding[] {
  return processes.flatMap((process) => {
    const reason = reasonOf(process);
    return reason ? [{ severity: 'info' as const, host: name, seen: process.args.join(' '), ...reason }] : [];
  });
}

/** Gives what runs on the hosts and is in none of the clusters, with the reason. Pure. */
export function noticesOf(hosts: readonly SeenHost[], clusters: readonly FoundCluster[]): Finding[] {
  const members = membersOf(hosts);
  const found = new Set(clusters.flatMap(allMembers).map(({ started }) => started));
  const left = hosts.flatMap(({ name, user, installations }) =>
    installations.flatMap(({ started }) =>
      started.filter((each) => !found.has(each)).map((each) => ({ name, signedIn: user, started: each })),
    ),
  );
  const leftovers = left.map(({ name, signedIn, started }): Finding => {
    const member = members.find((each) => each.started === started);
    const seen = started.args.join(' ');
    if (!member) {
      const message = {
        en: `Deck cannot read the configuration of process ${started.pid}.`,
        zh: `Deck 无法读取进程 ${started.pid} 的配置文件。`,
      };
      const { user, config } = started;
      const remedy = user !== signedIn && {
        en: `Give the host a credential for ${user}, then look again.`,
        zh: `请为该主机配置 ${user} 的凭据后重新查看。`,
      };
      const about = { severity: 'warning' as const, host: name, message, seen: config ?? seen };
      return { rule: 'TAKE-UNREAD', ...about, ...(remedy && { remedy }) };
    }
    const message = {
      en: `${member.site.alias} belongs to a cluster whose controllers do not run on these hosts: ${member.controllers.join(', ')}.`,
      zh: `${member.site.alias} 所属集群的控制节点不在所选主机上：${member.controllers.join('、')}。`,
    };
    const remedy = { en: 'Choose their hosts too and look again.', zh: '请同时勾选其所在主机后重新查看。' };
    return say.warning('TAKE-CONTROLLER', { ...message, host: name, remedy });
  });
  return [...hosts.flatMap(processNotices), ...leftovers];
}
