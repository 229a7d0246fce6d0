import { entriesIn } from '@/lib/core/config/edit';
import { siteOf } from '@/lib/core/config/site';
import type { Finding } from '@/lib/core/finding';
import { finding } from '@/lib/core/make-finding';
import { addressesOutside, holdsPrograms } from '@/lib/core/topology/compose';
import { isWorker } from '@/lib/core/topology/nodes';
import type { FoundCluster, NamedInstallation } from './clusters';
import { projectFindings, spareSites } from './container-files';
import { misfits } from './paths';

/** Deck needs the directory for itself. Any contents belong to another or a former installation. */
function occupied({ host, at: { programs } }: NamedInstallation): Finding[] {
  if (!host.closed.includes(programs)) return [];
  const message = {
    en: `${programs} on ${host.name} is not empty. Deck needs this directory for the containers’ files.`,
    zh: `${host.name} 上的 ${programs} 不为空，Deck 需要用它存放容器的文件。`,
  };
  const remedy = {
    en: `If the directory is no longer in use, rename it: mv ${programs} ${programs}.old. Then scan again.`,
    zh: `若已不再使用，请将其改名：mv ${programs} ${programs}.old，然后重新扫描。`,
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

/** Data stored among the image's binaries cannot be carried over to the new containers. */
function amongPrograms({ spec, documents }: FoundCluster, { host, at }: NamedInstallation): Finding[] {
  const nodes = spec.nodes.filter((node) => isWorker(node) && node.host === host.address);
  const clusterCfg = documents.find(({ key }) => key === 'cluster.cfg')?.text ?? '';
  const locations = addressesOutside({ dir: at.programs, nodes, files: {} }, clusterCfg).filter(
    holdsPrograms,
  );
  return locations.map((location) => {
    const message = {
      en: `Deck must recreate the containers to manage this cluster, but it cannot copy the data in ${location} (set in cluster.cfg). That directory is not on a Docker volume, and it also contains the container image’s binaries.`,
      zh: `Deck 须重建容器才能管理该集群，但无法复制 ${location}（在 cluster.cfg 中设置）中的数据：该目录不在 Docker 卷上，且包含镜像自带的程序。`,
    };
    const remedy = {
      en: `In cluster.cfg, change each setting that names this directory (such as volumes) to a directory under ${at.programs}/data. Then restart the data nodes and scan again.`,
      zh: `请在 cluster.cfg 中将数据节点的写入路径改为 ${at.programs}/data 下的目录，重启数据节点后重新扫描。`,
    };
    return finding.error('TAKE-LAYER', { ...message, host: host.address, remedy });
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
        en: 'Recreating the containers also fixes the Docker Compose problems below whose codes start with V-CMP.',
        zh: '重建容器也会解决下方代码以 V-CMP 开头的 Docker Compose 问题。',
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
    ...apart.flatMap((at) => amongPrograms(cluster, at)),
    ...mixed(cluster),
    ...oneAddress(cluster),
    ...remade(apart.filter((at) => misfits(at).length === 0)),
    ...projectFindings(cluster),
  ];
}
