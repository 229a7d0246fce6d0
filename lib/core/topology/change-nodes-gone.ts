import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Remedy } from '@/lib/core/text';
import { hasMajority } from '@/lib/core/topology/majority';
import { changedSpec, changeMethod, type NodeChange, removedNodes } from './change-nodes';
import { nodesOn } from './nodes';
import { holdsMetadata } from './roles';
import type { ClusterSpec } from './spec';

const list = (items: string[]) => ({ en: items.join(', '), zh: items.join('、') });

/** Returns whether the controllers on the other hosts can never have a leader. */
export function losesMajority({ nodes }: ClusterSpec, hosts: readonly string[]): boolean {
  const controllers = nodes.filter(holdsMetadata);
  return !hasMajority(controllers.filter(({ host }) => !hosts.includes(host)).length, controllers.length);
}

export const declareOrWait: Remedy = {
  en: 'Bring the hosts back if you can. Otherwise declare them permanently lost on the cluster’s Overview. Deck then leads you to a new cluster and the newest readable restore point.',
  zh: '请尽量恢复这些主机。如果无法恢复，请在集群概览页声明其已永久丢失，Deck 将引导您部署新集群，并从最新的可读恢复点恢复。',
  targets: ['operation declare-lost'],
};

const recoverOrWait: Remedy = {
  en: 'Bring the host back if you can. Otherwise declare it permanently lost on the cluster’s Overview. Deck then leads you through the recovery.',
  zh: '请尽量恢复该主机。如果无法恢复，请在集群概览页声明其已永久丢失，Deck 将引导您完成恢复。',
  targets: ['operation declare-lost'],
};

export const majorityLost = ({ ha }: ClusterSpec, hosts: string[]): Finding =>
  finding.error('SETUP-HOST-UNSEEN', {
    en: `Without ${list(hosts).en}, too few controllers are left for the cluster to have a leader. Its nodes cannot be changed without one`,
    zh: `缺少 ${list(hosts).zh} 后，剩余的控制节点不足以产生 leader，因此无法变更节点`,
    remedy: ha ? declareOrWait : recoverOrWait,
  });

/**
 * Checks unresponsive hosts. Their nodes cannot be stopped, so the user must confirm that the host is lost,
 * the leader must see none of its nodes, and the change must have no work there. Without a leader (`online`
 * absent) no host counts as lost, because being unreachable proves nothing.
 */
export function goneFindings(
  spec: ClusterSpec,
  nodeChange: NodeChange,
  { silent, online, returns }: { silent: string[]; online?: string[]; returns?: boolean },
): Finding[] {
  const after = changedSpec(spec, nodeChange);
  const stopped = changeMethod(spec, nodeChange).way === 'full-stop';
  return silent.flatMap((host) => {
    const removed = removedNodes(spec, nodeChange).filter((node) => node.host === host);
    const names = list(removed.map(({ alias }) => alias));
    const about = { host, severity: 'error' as const };
    if (removed.length === 0) return [];
    if (!online)
      return {
        ...about,
        rule: 'SETUP-HOST-UNSEEN',
        message: {
          en: `Deck cannot confirm that ${host} is permanently lost. The host is not responding, but ${names.en} may still be running on it. The cluster has no leader controller to report node status`,
          zh: `Deck 无法确认 ${host} 已永久失效：该主机无响应，但其上的 ${names.zh} 可能仍在运行，而集群当前没有 leader，无法获知节点状态`,
        },
      };
    const seen = removed.filter(({ alias }) => online.includes(alias)).map(({ alias }) => alias);
    if (seen.length > 0)
      return {
        ...about,
        rule: 'SETUP-HOST-LIVES',
        seen: seen.join(', '),
        message: {
          en: `Deck cannot reach ${host}, but the host is still up. The leader controller reports these nodes as running there: ${list(seen).en}`,
          zh: `Deck 无法连接 ${host}，但该主机并未失效：leader 检测到其上的 ${list(seen).zh} 仍在运行`,
        },
      };
    // When a move is reverted, the other hosts start without it.
    if (stopped && !returns && nodesOn(after, host).length > 0)
      return {
        ...about,
        rule: 'SETUP-HOST-NEEDED',
        message: {
          en: `This change restarts the whole cluster, but ${host} is down, so its nodes cannot restart. Remove all nodes on that host from the cluster, or bring the host back online first`,
          zh: `此变更需要重启整个集群，但 ${host} 已离线，其上的节点无法重启。请从集群中移除该主机的全部节点，或先使该主机恢复在线`,
        },
      };
    return {
      ...about,
      accept: 'read' as const,
      rule: 'SETUP-HOST-GONE',
      message: {
        en: `Deck will not change anything on ${host}, so the config files there will still point to this cluster. If that host comes back online, do not start the removed nodes: ${names.en}`,
        zh: `Deck 不会改动 ${host} 上的任何内容，因此该主机的配置文件仍指向本集群。若该主机恢复，请勿启动已移除的节点：${names.zh}`,
      },
      why: {
        en: `${host} is not responding or has lost its installation, so Deck cannot stop the nodes on that host. Remove ${names.en} from the cluster only if the host is permanently lost.`,
        zh: `${host} 无响应或安装已丢失，无法停止其节点。仅当该主机已永久失效时才能移除 ${names.zh}。`,
      },
      remedy: {
        en: 'If the host will come back online, wait for it. Deck can then stop the host’s nodes before removing them.',
        zh: '若该主机还能恢复，请等它恢复后再操作，以便 Deck 先停止其上的节点，再将其移除。',
      },
    };
  });
}
