import { shell } from '@/lib/core/commands/quote';
import { entriesIn, removeEntry } from '@/lib/core/config/edit';
import { siteOf } from '@/lib/core/config/site';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { isMountable } from '@/lib/core/topology/mountable';
import type { FoundCluster, NamedInstallation } from './clusters';
import { projectFindings, spareSites } from './container-files';
import { misfits } from './paths';
import { configuredPaths } from './recreation-spec';
import { settingsFindings } from './settings/findings';

/** Deck needs the directory for itself. Any contents belong to another or a former installation. */
function occupied({ host, at: { programs } }: NamedInstallation): Finding[] {
  if (!host.closed.includes(programs)) return [];
  const message = {
    en: `${programs} on ${host.name} is not empty. Deck needs this directory for the containers’ files.`,
    zh: `${host.name} 上的 ${programs} 不为空，Deck 需要用它存放容器的文件。`,
  };
  const rename = shell`mv -T ${programs} ${`${programs}.old`}`;
  const remedy = {
    en: `If the directory is no longer in use, rename it with “${rename}”. Then scan again.`,
    zh: `若已不再使用，请执行“${rename}”将其改名，然后重新扫描。`,
  };
  return [finding.error('TAKE-OCCUPIED', { ...message, host: host.address, remedy })];
}

/** Containers with their own addresses may all use the same port. */
function samePorts({ spec }: FoundCluster): Finding[] {
  const siteOf = ({ host, port }: { host: string; port: number }) => `${host}:${port}`;
  return spec.nodes.flatMap((node, at) => {
    const other = spec.nodes.slice(0, at).find((each) => siteOf(each) === siteOf(node));
    if (!other) return [];
    const message = {
      en: `${node.alias} and ${other.alias} both use port ${node.port}. The two nodes would conflict once Deck recreates their containers on the host’s network.`,
      zh: `${node.alias} 与 ${other.alias} 都使用端口 ${node.port}。Deck 以主机网络重建容器后，这两个节点的端口会冲突。`,
    };
    const remedy = {
      en: 'Give each node on this host its own port, then scan again.',
      zh: '请为同一服务器上的每个节点设置不同的端口，然后重新扫描。',
    };
    return [finding.error('TAKE-PORT', { ...message, host: node.host, alias: node.alias, remedy })];
  });
}

/** Containers with the same paths may belong to different clusters. Only an agent's site identifies its cluster. */
function mixed({ installations }: FoundCluster): Finding[] {
  const hosts = new Set(installations.flatMap(({ host, at }) => (at.apart ? [host] : [])));
  return [...hosts].flatMap((host) => {
    const here = installations.filter((each) => each.host === host).map(({ at }) => at);
    const others = host.installations.filter((at) => at.apart && !here.includes(at));
    const listed = here.flatMap(({ started }) =>
      started.flatMap(({ nodesFile }) =>
        entriesIn('cluster.nodes', host.original?.[nodesFile ?? ''] ?? '').map(({ key }) => key),
      ),
    );
    const strange = spareSites(host).filter((site) => !listed.includes(siteOf(site)));
    const shared = others.filter(({ apart }) => here.some((at) => at.apart === apart));
    if (shared.length + strange.length === 0) return [];
    const message = {
      en: `Containers on ${host.name} belong to different clusters but use the same paths for their DolphinDB files. Deck cannot tell these clusters apart.`,
      zh: `${host.name} 上多个集群的容器使用相同的路径，Deck 无法区分这些集群。`,
    };
    const remedy = {
      en: 'Stop the other clusters’ containers, then scan again.',
      zh: '请停止其他集群的容器后重新扫描。',
    };
    return [finding.error('TAKE-SHARED', { ...message, host: host.address, remedy })];
  });
}

/** Reports the effects of giving all nodes of a server one address. */
function oneAddress({ installations }: FoundCluster): Finding[] {
  return installations.flatMap(({ host, at, members }): Finding[] => {
    if (!at.spare?.length) return [];
    const agent = members.find(({ started }) => started.role === 'agent')?.site.alias ?? '';
    const spare = spareSites(host).map(({ alias }) => alias);
    return [
      finding.info('TAKE-AGENTS', {
        en: `After the take-over, all nodes on ${host.name} will share one address, so they will need only one agent. Deck will keep the agent ${agent} and remove ${spare.join(', ')}. Replicas are not moved, so ${host.name} may hold several replicas of the same partition.`,
        zh: `接管后，${host.name} 上的所有节点将共用一个地址，因此只需一个代理节点。Deck 将保留 ${agent}，移除 ${spare.join('、')}。同一分区的多个副本仍可能位于该主机。`,
        host: host.address,
      }),
    ];
  });
}

/** Reports the configured directories that the new containers cannot mount. */
function unmountable(cluster: FoundCluster, installation: NamedInstallation): Finding[] {
  const { host, at } = installation;
  const pathsIn = (documents: FoundCluster['documents']): string[] =>
    configuredPaths({ ...cluster, documents }, installation).filter((path) => !isMountable(path));
  // DolphinDB's own projects set this for the controllers, which hold no stream tables.
  const withData = pathsIn(
    cluster.documents.map((each) =>
      each.key === 'cluster.cfg'
        ? each
        : { ...each, text: removeEntry('controller.cfg', each.text, 'persistenceDir') },
    ),
  );
  return [...new Set([...withData, ...pathsIn(cluster.documents)])].map((path) => {
    const about = {
      en: `The configuration names the directory ${path}, which the new containers on ${host.name} cannot mount. Whatever nodes write there would stay inside a container.`,
      zh: `配置中使用了目录 ${path}，但 ${host.name} 上的新容器无法挂载它，节点写入其中的内容将只留在容器内。`,
      host: host.address,
    };
    if (!withData.includes(path))
      return finding.warning('TAKE-LAYER', {
        ...about,
        remedy: {
          en: 'After the take-over, remove persistenceDir from controller.cfg and agent.cfg on the Config tab.',
          zh: '接管后，请在“配置”页从 controller.cfg 和 agent.cfg 中删除 persistenceDir。',
          targets: ['page config'],
        },
      });
    const remedy = {
      en: `If the nodes keep nothing there that you need, set the parameter to a directory under ${at.apart}/data, restart them and scan again. DolphinDB’s metadata holds the paths of its data, so otherwise deploy a new cluster, and transfer the tables with DolphinDB’s backup and restore functions.`,
      zh: `若该目录中没有需要保留的内容，请将相应参数改为 ${at.apart}/data 下的目录，重启节点后重新扫描。否则，由于 DolphinDB 的元数据记录了数据路径，请部署新集群，再用 DolphinDB 的备份和恢复函数迁移库表。`,
    };
    return finding.error('TAKE-LAYER', { ...about, remedy });
  });
}

/** Reported once for the cluster, because it stops as a whole. */
function remade(apart: NamedInstallation[]): Finding[] {
  const locations = apart.map(({ host, at }) => {
    const projects = new Set(at.started.flatMap(({ pid }) => host.services[pid]?.project ?? []));
    return `${host.name}: ${[...projects].join(', ')} → ${at.programs}`;
  });
  if (locations.length === 0) return [];
  return [
    finding.warning('TAKE-REMADE', {
      en: 'This cluster uses paths that exist only inside its containers. To take it over, Deck will stop the cluster and copy its files. Deck will then recreate the containers from the same image and start the cluster again.',
      zh: '该集群使用的路径仅存在于容器内部。接管时，Deck 将停止集群并复制其文件，然后用相同的镜像重建容器，再启动集群。',
      accept: 'read',
      seen: locations.join('\n'),
      why: {
        en: 'The new containers have new names and use the host’s network. Recreating the containers also fixes the Docker Compose problems below whose codes start with V-CMP.',
        zh: '新容器使用新的名称和主机网络。重建容器也会解决下方代码以 V-CMP 开头的 Docker Compose 问题。',
      },
      remedy: {
        en: 'Deck stops the original containers but keeps them and their files, so you can return to those containers later.',
        zh: 'Deck 会停止原容器，但保留容器及其文件，以便您日后切换回原容器。',
      },
    }),
  ];
}

/** Returns the blockers and effects of recreating containers whose paths differ from the host's, and their current faults. Pure. */
export function validateContainers(cluster: FoundCluster): Finding[] {
  const apart = cluster.installations.filter(({ at }) => at.apart);
  if (apart.length === 0) return [];
  return [
    ...apart.flatMap(occupied),
    ...samePorts(cluster),
    ...apart.flatMap((at) => unmountable(cluster, at)),
    ...mixed(cluster),
    ...oneAddress(cluster),
    ...remade(apart.filter((at) => misfits(at).length === 0)),
    ...settingsFindings(cluster),
    ...projectFindings(cluster),
  ];
}
