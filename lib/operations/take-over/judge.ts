import { posix as path } from 'node:path';
import type { Finding } from '@/lib/finding';
import { isLoopback } from '@/lib/lint/addresses';
import { GROUP_KEYS, type GroupKey, groupLines } from '@/lib/revisions/documents';
import { say } from '@/lib/say';
import { specProblems } from '@/lib/topology/check';
import { isWorker } from '@/lib/topology/nodes';
import type { NodeSpec } from '@/lib/topology/spec';
import {
  allMembers,
  type FoundCluster,
  groupTexts,
  type HostAt,
  type Member,
  type SeenHost,
} from './clusters';
import { judgeApart } from './judge-apart';
import { misfits, ownDirectory } from './places';

/** What is known besides the cluster's own hosts. */
export interface Surroundings {
  /** The hosts that were looked at. */
  hosts: readonly SeenHost[];
  /** Those that Deck could not look at. */
  silent?: readonly HostAt[];
  /** Further hosts of the inventory, as nodes call them. */
  others: readonly string[];
  /** What the Raft group holds, once its leader has told it. */
  group?: Record<GroupKey, string>;
}

/** Gives the host of the look on which the cluster's nodes of this address run, also where the inventory has another one for it. */
export function hostAt(
  cluster: FoundCluster,
  hosts: readonly SeenHost[],
  address: string,
): SeenHost | undefined {
  const member = allMembers(cluster).find(({ site }) => site.host === address);
  return member?.host ?? hosts.find((host) => host.address === address);
}

/** Its nodes can be asked, and nothing else. */
function watched(address: string, aliases: string[]): Finding {
  return say.warning('TAKE-WATCHED', {
    en: `Deck cannot sign in to ${address}, so it will only watch ${aliases.join(', ')}: whatever needs that host is refused.`,
    zh: `Deck 无法登录 ${address}，仅能监视 ${aliases.join('、')}，需要该主机的操作均无法执行。`,
    accept: 'read',
    host: address,
    remedy: {
      en: 'For more than that, give the host a credential that works and look again.',
      zh: '如需完整管理，请为该主机配置可用的凭据后重新查看。',
    },
  });
}

function missingHosts(cluster: FoundCluster, { hosts, others, silent = [] }: Surroundings): Finding[] {
  const missing = cluster.spec.hosts.filter(({ address }) => !hostAt(cluster, hosts, address));
  return missing.map(({ address }) => {
    const aliases = cluster.spec.nodes.filter(({ host }) => host === address).map(({ alias }) => alias);
    if (silent.some((host) => host.address === address)) return watched(address, aliases);
    const message = {
      en: `${aliases.join(', ')} should run on ${address}, which Deck has not looked at.`,
      zh: `${aliases.join('、')} 应位于 ${address}，但 Deck 尚未探测该主机。`,
    };
    const remedy = others.includes(address)
      ? { en: 'Choose this host too and look again.', zh: '请同时勾选该主机后重新查看。' }
      : { en: 'Add it on the Hosts page, then look again.', zh: '请在“主机”页添加该主机后重新查看。' };
    return say.error('TAKE-HOST', { ...message, host: address, remedy });
  });
}

/** Controllers and agents show by their processes where they lie; data and compute nodes may be down. */
function absent(cluster: FoundCluster, host: SeenHost, node: NodeSpec): Finding[] {
  const subject = { host: node.host, alias: node.alias };
  if (isWorker(node)) {
    if (host.installations.some(({ workers }) => workers.includes(node.alias))) return [];
    const message = { en: `${node.alias} is not running.`, zh: `${node.alias} 未在运行。` };
    return [say.info('TAKE-NODE-DOWN', { ...message, ...subject })];
  }
  if (allMembers(cluster).some(({ site, host: on }) => on === host && site.alias === node.alias)) return [];
  const message = {
    en: `${node.alias} is not running, or its configuration cannot be read.`,
    zh: `${node.alias} 未在运行，或其配置文件无法读取。`,
  };
  const remedy = {
    en: 'Start it as usual and look again: its process tells Deck where it is installed.',
    zh: '请按原有方式启动该节点后重新查看：Deck 根据其进程确定安装位置。',
  };
  return [say.error('TAKE-DOWN', { ...message, ...subject, remedy })];
}

function wrongUser({ host, started, site }: Member): Finding[] {
  if (started.user === host.user) return [];
  const message = {
    en: `${site.alias} runs as ${started.user}, but Deck signs in to ${host.name} as ${host.user}.`,
    zh: `${site.alias} 以用户 ${started.user} 运行，而 Deck 以 ${host.user} 登录 ${host.name}。`,
  };
  const remedy = {
    en: `Give the host a credential of ${started.user}, or one with ${started.user} as “DolphinDB user”, then look again.`,
    zh: `请为该主机配置 ${started.user} 的登录凭据，或在凭据的“DolphinDB 运行用户”中填写 ${started.user}，然后重新查看。`,
  };
  return [say.error('TAKE-USER', { ...message, host: site.host, alias: site.alias, remedy })];
}

/** Deck's own record, backups and new programs go beside the programs. */
function closedDirectories({ installations }: FoundCluster): Finding[] {
  return installations.flatMap(({ host, at }) => {
    const dir = ownDirectory(at);
    if (at.apart || !host.closed.includes(dir)) return [];
    const message = {
      en: `${host.user}, as whom Deck signs in to ${host.name}, may not write in ${dir}.`,
      zh: `Deck 登录 ${host.name} 所用的用户 ${host.user} 无权写入 ${dir}。`,
    };
    const remedy = {
      en: `Deck keeps its record and backups there. Run as root: chown ${host.user} ${dir}, then look again.`,
      zh: `Deck 需在此保存记录和备份。请以 root 执行 chown ${host.user} ${dir} 后重新查看。`,
    };
    return [say.error('TAKE-CLOSED', { ...message, host: host.address, remedy })];
  });
}

/** The project's directory is mounted under one path: started from a copy elsewhere, Deck would write where no node looks. */
function wrongProject({ host, at, started, site }: Member): Finding[] {
  const project = host.services[started.pid]?.project;
  if (!at.contained || at.apart || project === at.programs || project === path.dirname(at.programs))
    return [];
  const message = {
    en: `The container of ${site.alias} takes its files from ${project ?? 'a place that Deck cannot find out'}, not from ${at.programs}.`,
    zh: `${site.alias} 的容器使用的文件位于 ${project ?? '未知位置'}，而不是 ${at.programs}。`,
  };
  const remedy = {
    en: `Stop the containers, move their project to the path that it has inside, and start it there with docker compose up -d.`,
    zh: `请停止容器，将项目移至与容器内一致的路径，并在该处执行 docker compose up -d。`,
  };
  return [say.error('TAKE-PROJECT', { ...message, host: site.host, alias: site.alias, remedy })];
}

function wrongAddress({ host, site }: Member): Finding[] {
  if (site.host === host.address) return [];
  const subject = { host: site.host, alias: site.alias };
  if (isLoopback(site.host)) {
    const message = {
      en: `${site.alias} calls itself ${site.host}: only ${host.name} itself can reach it.`,
      zh: `${site.alias} 的地址为 ${site.host}，仅 ${host.name} 本机可访问。`,
    };
    const remedy = {
      en: `Set ${site.host} as the host’s address for nodes on the Hosts page, then look again: Deck reaches them through SSH.`,
      zh: `请在“主机”页将该主机的节点地址设为 ${site.host} 后重新查看，Deck 将经 SSH 访问这些节点。`,
    };
    return [say.error('TAKE-LOOPBACK', { ...message, ...subject, remedy })];
  }
  const message = {
    en: `${site.alias} is at ${site.host}, but the nodes of ${host.name} are expected at ${host.address}.`,
    zh: `${site.alias} 的地址为 ${site.host}，而 ${host.name} 的节点地址登记为 ${host.address}。`,
  };
  const remedy = {
    en: `Set ${site.host} as the host’s address for nodes on the Hosts page, then look again.`,
    zh: `请在“主机”页将该主机的节点地址设为 ${site.host} 后重新查看。`,
  };
  return [say.error('TAKE-ADDRESS', { ...message, ...subject, remedy })];
}

/** Copies on hosts that say something else than the group, or than most of them. */
function differences(cluster: FoundCluster, { group }: Surroundings): Finding[] {
  const controllers = allMembers(cluster).filter(({ started }) => started.role === 'controller');
  const holds = new Map(cluster.documents.map(({ key, text }) => [key, text]));
  return controllers.flatMap(({ host, started, site }) =>
    GROUP_KEYS.flatMap((key): Finding[] => {
      const lines = (text: string | undefined) => groupLines(key, text ?? '').join('\n');
      const own = groupTexts(host, started)[key];
      if (lines(own) === lines(group?.[key] ?? holds.get(key))) return [];
      const message = group
        ? {
            en: `${key} of ${site.alias} differs from what the cluster uses. What the cluster uses counts.`,
            zh: `${site.alias} 的 ${key} 与集群实际使用的内容不一致，以集群内容为准。`,
          }
        : {
            en: `${key} of ${site.alias} differs from that of the other controllers.`,
            zh: `${site.alias} 的 ${key} 与其他控制节点不一致。`,
          };
      const file = key === 'cluster.cfg' ? started.clusterConfig : started.nodesFile;
      return [
        say.warning('TAKE-DIFFERS', {
          ...message,
          host: site.host,
          alias: site.alias,
          ...(file && { file }),
        }),
      ];
    }),
  );
}

function unusable({ spec }: FoundCluster): Finding[] {
  return specProblems(spec).map(({ path, text }) =>
    say.error('TAKE-SPEC', {
      en: `Its files cannot be managed: ${text.en}`,
      zh: `配置文件无法管理：${text.zh}`,
      seen: path,
    }),
  );
}

/** Says what does not fit together in a cluster that was found: errors keep Deck from taking it over. Pure. */
export function judgeFound(cluster: FoundCluster, around: Surroundings): Finding[] {
  const members = allMembers(cluster);
  const nodes = cluster.spec.nodes.flatMap((node) => {
    const host = hostAt(cluster, around.hosts, node.host);
    return host ? absent(cluster, host, node) : [];
  });
  return [
    ...unusable(cluster),
    ...missingHosts(cluster, around),
    ...nodes,
    ...members.flatMap(wrongUser),
    ...members.flatMap(wrongAddress),
    ...members.flatMap(wrongProject),
    ...closedDirectories(cluster),
    ...cluster.installations.flatMap(misfits),
    ...differences(cluster, around),
    ...judgeApart(cluster),
  ];
}
