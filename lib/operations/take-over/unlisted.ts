import type { Finding } from '@/lib/finding';
import { finding } from '@/lib/make-finding';
import type { FoundCluster, SeenHost } from './clusters';
import type { FoundInstallation } from './installations';

/** Returns the data and compute nodes that run from an installation and that none of the clusters lists. */
function unlisted(at: FoundInstallation, clusters: readonly FoundCluster[]): string[] {
  const listed = new Set(clusters.flatMap(({ spec }) => spec.nodes.map(({ alias }) => alias)));
  return at.workers.filter((alias) => !listed.has(alias)).map((alias) => alias || '?');
}

/** Reports nodes that run from a cluster's installations and are missing from its list of nodes. Pure. */
export function unlistedNodes(cluster: FoundCluster): Finding[] {
  const lines = cluster.installations.flatMap(({ host, at }) => {
    const aliases = unlisted(at, [cluster]);
    return aliases.length > 0 ? [`${host.name}: ${aliases.join(', ')} (${at.programs})`] : [];
  });
  if (lines.length === 0) return [];
  return [
    finding.warning('TAKE-UNLISTED', {
      en: 'Some running data or compute nodes are missing from the cluster.nodes file.',
      zh: '部分运行中的数据节点或计算节点未列在 cluster.nodes 中。',
      seen: lines.join('\n'),
      accept: 'read',
      why: {
        en: 'Deck does not monitor, back up or restart nodes that are not listed in cluster.nodes. However, upgrading the cluster would replace the binaries that those nodes use.',
        zh: 'Deck 不会监控、备份或重启这些节点，而升级会替换它们正在使用的程序文件。',
      },
      remedy: {
        en: 'Some running nodes are missing from cluster.nodes. Add them to the cluster or stop them, then scan again.',
        zh: '请将 cluster.nodes 中未列出的节点加入集群，或停止这些节点，然后重新扫描。',
      },
    }),
  ];
}

/** Reports data and compute nodes that run without a controller or agent beside them and belong to none of the clusters. Pure. */
export function orphanedNodes(host: SeenHost, clusters: readonly FoundCluster[]): Finding[] {
  const near = clusters.filter(
    ({ spec, installations }) =>
      installations.some((each) => each.host === host) ||
      spec.hosts.some(({ address }) => address === host.address),
  );
  return host.installations.flatMap((at) => {
    const aliases = at.started.length === 0 ? unlisted(at, near) : [];
    if (aliases.length === 0) return [];
    return finding.warning('TAKE-UNLISTED', {
      en: 'Some running data or compute nodes belong to none of the clusters that Deck found.',
      zh: '有数据节点或计算节点正在运行，但不属于已找到的任何集群。',
      host: host.name,
      seen: `${host.name}: ${aliases.join(', ')} (${at.programs})`,
      remedy: {
        en: 'Deck needs the controller of these nodes to identify their cluster. Start their controller and agent, select the controller’s host, then scan again.',
        zh: 'Deck 需要通过控制节点确定这些节点所属的集群。请启动其控制节点和代理节点，勾选控制节点所在主机，然后重新扫描。',
      },
    });
  });
}
