import { givenName } from '@/lib/core/names/host-label';
import type { Text } from '@/lib/core/text';
import { holdsMetadata } from '@/lib/core/topology/roles';
import type { Step } from '../answers';
import { canElect, hostsWith, nodesAt, unstartable } from '../faults';
import type { ClusterState, HostState } from '../types';
import { sentences } from '../wording';
import { freeNodes, gainOf, isLeaderHidden, isOutage, needsAllNodes } from './nodes';
import { type Candidates, operation } from './steps';

/** Returns the hosts in maintenance whose nodes can start, those with a controller first. */
function readyHosts(state: ClusterState): HostState[] {
  if (isLeaderHidden(state)) return [];
  const blocked = unstartable(state).map(({ host }) => host);
  const votes = (host: HostState): number => nodesAt(state, [host]).filter(holdsMetadata).length;
  return hostsWith(state, undefined)
    .filter(({ maintenance, address }) => maintenance && !blocked.includes(address))
    .sort((a, b) => votes(b) - votes(a));
}

function leave(state: ClusterState, host: HostState, reason: Text): Step {
  const nodes = nodesAt(state, [host]);
  const regains = state.nodes.filter(holdsMetadata).length > 1 && !canElect(state) && canElect(state, nodes);
  return {
    ...operation('maintenance-leave', { host: host.address }),
    label: {
      en: `Leave maintenance on ${givenName(host)}${regains ? ' to regain the quorum' : ''}`,
      zh: `让 ${givenName(host)} 退出维护${regains ? '以恢复多数派' : ''}`,
    },
    why: sentences(reason, gainOf(state, nodes)),
  };
}

export function* leaveMaintenanceEarly(state: ClusterState): Candidates {
  const hosts = readyHosts(state);
  if (hosts.length === 0) return;
  const available = [...nodesAt(state, hosts), ...freeNodes(state, 'down', 'held', 'stopped')];
  if (!needsAllNodes(state) && !(canElect(state, available) && isOutage(state))) return;
  for (const host of hosts)
    yield leave(state, host, {
      en: `After another failure, the cluster needs the nodes on ${givenName(host)}. Make sure that the work on that host allows them to start.`,
      zh: `由于出现了其他故障，集群需要 ${givenName(host)} 上的节点。请先确认该主机上的维护工作不妨碍节点启动。`,
    });
}

export function* leaveMaintenanceWhenDone(state: ClusterState): Candidates {
  for (const host of readyHosts(state))
    yield leave(state, host, {
      en: `When the work on ${givenName(host)} is done, leave maintenance to put its nodes back in service.`,
      zh: `${givenName(host)} 上的维护工作完成后，退出维护即可让其节点恢复服务。`,
    });
}
