import 'server-only';
import type { Destroyed } from '@/lib/cluster/records/destroyed';
import { locate } from '@/lib/cluster/records/layout';
import { readClaims } from '@/lib/cluster/records/read-claims';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { ofClusters, portOwners, serverOf } from '@/lib/core/topology/claims';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { dataOf } from '@/lib/inventory/hosts/claims';
import { forNodes } from '@/lib/inventory/hosts/node-address';
import type { Tx } from '@/lib/platform/db/client';

export const placeTaken = (places: string[]): Finding =>
  finding.error('DESTROY-PLACE-TAKEN', {
    en: 'The cluster cannot come back, because its ports or paths are now in use.',
    zh: '该集群原有的端口或路径已被占用，无法撤销销毁。',
    seen: places.slice(0, 30).join('\n'),
    remedy: {
      en: 'Destroy the cluster that uses them, or move the listed files away. Then try again.',
      zh: '请先销毁占用它们的集群，或移走列出的文件，然后重试。',
    },
  });

const addressChanged = (name: string, host: string, now: string): Finding =>
  finding.error('DESTROY-ADDRESS-CHANGED', {
    en: `The cluster’s files give the nodes on ${name} the address ${host}, but Deck now has ${now}.`,
    zh: `集群文件中 ${name} 上节点的地址为 ${host}，而 Deck 中现为 ${now}。`,
    host,
    remedy: {
      en: `Edit the host and set “Address for nodes” to ${host}. If another cluster uses the host, first give its nodes that address and scan it again, or remove it from Deck and take it over later. Once this cluster is back, you can change its address under Maintenance → Scaling.`,
      zh: `请编辑该主机，将“节点地址”设为 ${host}。若有其他集群使用该主机，请先将其节点改回该地址并重新扫描，或先将其从 Deck 移除、稍后再接管。撤销销毁后，可在“运维 → 扩缩容”中更改本集群的地址。`,
      targets: ['POST /hosts/{hostId} nodeAddress', 'operation rescan'],
      otherCluster: true,
    },
  });

/** Returns blockers if a destroyed cluster's hosts have other addresses, or another cluster has taken its place. */
export async function takenFindings(
  clusterId: string,
  spec: ClusterSpec,
  was: Destroyed,
  tx: Tx,
): Promise<Finding[]> {
  const hosts = await tx.host.findMany({ where: { id: { in: was.members.map(({ id }) => id) } } });
  const moved = hosts.map(forNodes).flatMap(({ id, name, address }) => {
    const before = was.members.find((each) => each.id === id)?.address ?? address;
    return before === address ? [] : addressChanged(name, before, address);
  });
  if (moved.length > 0) return moved;
  const claims = ofClusters(await readClaims(clusterId, tx));
  const ownerOf = portOwners(claims);
  const installed = locate(was.installations, spec, was.members).map(({ address: host, dir }) => ({
    host,
    dir,
  }));
  const isClaimed = ({ host, dir }: { host: string; dir: string }): boolean =>
    [...claims.directories, ...claims.data].some(
      (each) => each.owner.kind === 'cluster' && each.server === serverOf(claims, host) && each.dir === dir,
    );
  const places = [
    ...spec.nodes.filter((node) => ownerOf(node)).map(({ host, port }) => `${host}:${port}`),
    ...[...installed, ...dataOf(spec)].filter(isClaimed).map(({ host, dir }) => `${host}:${dir}`),
  ];
  return places.length > 0 ? [placeTaken(places)] : [];
}
