// Decides which of the scanned clusters is the stored one. Aliases and ports prove nothing: most clusters share them. Pure.
import { type Marker, readMarker } from '@/lib/cluster/installations/marker';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { nodesIn, type ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import type { FoundCluster, NamedInstallation } from '../take-over/clusters';
import type { Seen } from '../take-over/discover';
import { locationsOf, ownDirectory } from '../take-over/paths';
import { markerOf } from '../take-over/to-installations';

export const markerIn = ({ host, at }: NamedInstallation): Marker | undefined =>
  readMarker(host.files[markerOf(at)] ?? '');

/** Returns the stored installation that had one of these nodes on the same host. */
export const formerOf = (
  cluster: ResolvedCluster,
  { host, members }: NamedInstallation,
): ResolvedInstallation | undefined =>
  cluster.installations.find(
    (at) =>
      at.hostId === host.id &&
      nodesIn(at).some(({ alias, role }) =>
        members.some(({ site, started }) => site.alias === alias && started.role === role),
      ),
  );

function hasSameHome(cluster: ResolvedCluster, found: NamedInstallation): boolean {
  const former = formerOf(cluster, found);
  return former !== undefined && pathsOf(former).data === locationsOf(found.at).data;
}

const controllersIn = (cluster: ResolvedCluster, { installations }: FoundCluster): NamedInstallation[] =>
  installations.filter((each) => !each.at.apart && formerOf(cluster, each)?.controller);

export const isMarked = (cluster: ResolvedCluster, found: FoundCluster): boolean =>
  controllersIn(cluster, found).some((each) => markerIn(each)?.cluster.id === cluster.id);

export function unproven(cluster: ResolvedCluster, found: FoundCluster): AppError {
  const { id, name } = cluster;
  const { host, at } = controllersIn(cluster, found)[0] as NamedInstallation;
  const command = shell`mkdir -p ${ownDirectory(at)} && printf %s ${JSON.stringify({ cluster: { id, name } })} > ${markerOf(at)}`;
  return new AppError('RESCAN-UNPROVEN', {
    en: `Nodes with this cluster’s aliases run from ${at.programs} on ${host.name}, but nothing there proves that they are ${name}. Deck did not send them its password.`,
    zh: `${host.name} 的 ${at.programs} 中运行着别名相同的节点，但无法证明它们属于 ${name}。Deck 未向其发送密码。`,
    remedy: {
      en: `If they are another cluster, start this one’s nodes. If they are this cluster, run this on ${host.name} as ${host.user} and scan again: ${command}`,
      zh: `若它们属于其他集群，请启动本集群的节点。若确属本集群，请在 ${host.name} 上以 ${host.user} 执行以下命令后重新扫描：${command}`,
    },
  });
}

/** Returns the cluster that runs with the stored home directory, or else with Deck's marker. Throws RESCAN-UNPROVEN and RESCAN-NOT-FOUND. */
export function recognise(
  cluster: ResolvedCluster,
  { clusters, known }: Pick<Seen, 'clusters' | 'known'>,
): FoundCluster {
  const others = known
    .filter(({ id, deployedAt }) => deployedAt && id !== cluster.id)
    .flatMap((each) => each.installations);
  const isTaken = ({ host, at }: NamedInstallation): boolean =>
    others.some(({ hostId, dir }) => hostId === host.id && dir === ownDirectory(at));
  const alike = clusters.filter(
    (each) => controllersIn(cluster, each).length > 0 && !each.installations.some(isTaken),
  );
  const atHome = alike.filter((each) => controllersIn(cluster, each).some((at) => hasSameHome(cluster, at)));
  const [found, second] = atHome.length > 0 ? atHome : alike.filter((each) => isMarked(cluster, each));
  if (found && !second) return found;
  if (!found && alike[0] && !alike[1]) throw unproven(cluster, alike[0]);
  throw new AppError('RESCAN-NOT-FOUND', {
    en: `Deck did not find ${cluster.name} running as one cluster on its hosts.`,
    zh: `Deck 未在主机上找到完整运行的 ${cluster.name}。`,
    seen: clusters.map(({ id }) => id).join('\n'),
    remedy: {
      en: 'Start its controllers and agents, or the standalone server, on the hosts with their old aliases. Their config files must agree on the controllers’ addresses. Stop any copy of the cluster, then scan again.',
      zh: '请在主机上以原有别名启动其控制节点和代理节点（或单节点），各配置文件中的控制节点地址须一致。停止该集群的任何副本后重新扫描。',
    },
  });
}
