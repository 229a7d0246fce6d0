import 'server-only';
import { packagePaths } from '@/lib/cluster/installations/paths';
import { homeOf } from '@/lib/cluster/installations/sessions/open-node';
import type { StoredInstallation } from '@/lib/cluster/records/layout';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { isWorker, nodesOn } from '@/lib/core/topology/nodes';
import type { NodeSpec } from '@/lib/core/topology/spec';
import type { FoundCluster, HostAt } from './clusters';

const ASK_MS = 5000;
const DATA = packagePaths('').data;

type Told = NodeSpec & { home: string | undefined };

/** Controller and agent of one installation have the same home directory. */
function installationsOf({ id: hostId }: HostAt, nodes: Told[]): StoredInstallation[] {
  return [...new Set(nodes.map(({ home }) => home ?? ''))].map((home, at) => {
    const of = (role: string) => nodes.find((node) => node.home === home && node.role === role)?.alias;
    const dir = home.endsWith(DATA) ? home.slice(0, -DATA.length) : home;
    return {
      hostId,
      number: at + 1,
      dir,
      controller: of('controller'),
      agent: of('agent'),
      watchedOnly: true,
    };
  });
}

const muteNode = ({ alias, host }: NodeSpec) =>
  finding.error('TAKE-MUTE', {
    en: `Deck cannot find the installation directory of node ${alias}, because it cannot sign in to ${host} and the node does not report the directory.`,
    zh: `Deck 无法确定节点 ${alias} 的安装目录：无法登录 ${host}，该节点也未返回目录信息。`,
    host,
    alias,
    remedy: {
      en: 'Start the node if it is down, or give the host a working SSH credential. Then scan again.',
      zh: '若该节点未运行请先启动，或为该主机配置可用的凭据，然后重新扫描。',
    },
  });

/** Queries the controllers and agents of hosts without a login for their paths. Those that do not report them become findings. */
export async function askWatched(
  { spec }: FoundCluster,
  silent: readonly HostAt[],
): Promise<{ watched: NonNullable<FoundCluster['watched']>; mute: Finding[] }> {
  const ask = async (node: NodeSpec): Promise<Told> => ({ ...node, home: await homeOf(node, ASK_MS) });
  const hosts = await Promise.all(
    silent.map(async (host) => {
      const managed = nodesOn(spec, host.address).filter((node) => !isWorker(node));
      return { host, nodes: await Promise.all(managed.map(ask)) };
    }),
  );
  return {
    watched: hosts.flatMap(({ host, nodes }) =>
      installationsOf(host, nodes).map((stored) => ({ host, stored })),
    ),
    mute: hosts.flatMap(({ nodes }) => nodes.filter(({ home }) => !home).map(muteNode)),
  };
}
