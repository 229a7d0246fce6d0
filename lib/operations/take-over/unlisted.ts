import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { isLoopback } from '@/lib/core/lint/addresses';
import { isWorker } from '@/lib/core/topology/nodes';
import type { FoundCluster, SeenHost } from './clusters';
import type { FoundInstallation } from './installations';
import { intrudersOf } from './shared-binaries';

/** Returns the data and compute nodes that run from an installation and that none of the clusters lists. */
function unlisted(at: FoundInstallation, host: SeenHost, clusters: readonly FoundCluster[]): string[] {
  const nodes = clusters.flatMap(({ spec }) => spec.nodes);
  const listed = new Set(nodes.map(({ alias }) => alias));
  const isHere = (address: string) =>
    isLoopback(address) || [host.address, ...(host.addresses ?? [])].includes(address);
  // Processes without an alias can only be counted.
  const unseen = nodes.filter(
    (node) => isWorker(node) && isHere(node.host) && !at.workers.includes(node.alias),
  );
  const surplus = at.workers.filter((alias) => !alias).slice(unseen.length);
  return [...at.workers.filter((alias) => alias && !listed.has(alias)), ...surplus.map(() => '?')];
}

/** Reports nodes that run from a cluster's installations and are missing from its list of nodes. Pure. */
export function unlistedNodes(cluster: FoundCluster): Finding[] {
  // Where binaries are shared, the nodes are probably the other cluster's, and TAKE-SHARED says what to do.
  const unshared = cluster.installations.filter((each) => intrudersOf(each).length === 0);
  const lines = unshared.flatMap(({ host, at }) => {
    const aliases = unlisted(at, host, [cluster]);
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
        en: 'Deck does not monitor, back up or restart nodes that are not listed in cluster.nodes. It cannot upgrade the cluster while they run, because they use the same binaries.',
        zh: 'Deck 不会监控、备份或重启这些节点，且它们与集群共用程序文件，运行期间无法升级集群。',
      },
      remedy: {
        en: 'If these nodes belong to this cluster, add them in DolphinDB’s own web console, which saves the list through the leader. If they belong to another cluster, run that cluster from its own copy of the binaries. Then scan again.',
        zh: '若这些节点属于本集群，请在 DolphinDB 自带的 Web 控制台中添加它们，节点列表会经 leader 保存；若属于其他集群，请让该集群使用单独的一份程序文件。然后重新扫描。',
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
    const aliases = at.started.length === 0 ? unlisted(at, host, near) : [];
    if (aliases.length === 0) return [];
    return finding.warning('TAKE-UNLISTED', {
      en: 'Some running data or compute nodes belong to none of the clusters that Deck found.',
      zh: '有数据节点或计算节点正在运行，但不属于已找到的任何集群。',
      host: host.name,
      seen: `${host.name}: ${aliases.join(', ')} (${at.programs})`,
      remedy: {
        en: 'Deck needs the controller of these nodes to identify their cluster. Start their controller and agent, select the controller’s host, then scan again.',
        zh: 'Deck 需要通过控制节点确定这些节点所属的集群。请启动其控制节点和代理节点，选择控制节点所在主机，然后重新扫描。',
      },
    });
  });
}
