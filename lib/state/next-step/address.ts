// Hosts that have, or may have, another address.
import { isNoResponse } from '@/lib/core/errors/host-failures';
import type { NextStep, Step, Task } from '../answers';
import { listIn } from '../scope';
import type { ClusterState, HostState } from '../types';
import { ifRenumbered, ifSshMoved, sentences } from '../wording';
import type { Candidates } from './steps';

/** A renumbered host is silent at its old address, where another machine may respond. */
const OF_SILENCE: Task[] = ['bring-host-back', 'restore-access', 'repair-network', 'accept-host-key'];

export function changeAddress({ clusterId }: ClusterState, { address }: HostState): Step {
  return {
    kind: 'task',
    task: 'change-address',
    hosts: [address],
    href: `/clusters/${clusterId}/config/setup?address=${encodeURIComponent(address)}`,
    label: { en: `Give the nodes on ${address} a new address`, zh: `为 ${address} 上的节点设置新地址` },
    why: {
      en: `The host no longer has ${address}, so nothing reaches its nodes there. Choose “Change ports or addresses…” on the Maintenance → Scaling page, or give the host its old address again. If the address is only mapped to the host, start the nodes instead.`,
      zh: `该主机已没有地址 ${address}，因此无法通过此地址访问其节点。请在“运维 → 扩缩容”页选择“修改端口或地址…”，或为主机恢复原地址。若该地址只是映射到主机的，请直接启动节点。`,
      targets: ['operation setup addresses'],
    },
  };
}

/** Such nodes still send heartbeats, so no other adviser may notice them. */
export function* changeAddresses(state: ClusterState): Candidates {
  for (const host of state.hosts)
    if (host.lacksAddress && !host.declaredLost && host.maintenance !== 'down')
      yield changeAddress(state, host);
}

function concerns({ nodes }: ClusterState, step: Step, host: HostState): boolean {
  if (step.kind === 'wait') return !step.runId;
  if (step.kind === 'task')
    return (
      step.task === 'find-cause' ||
      ([...OF_SILENCE, 'repair-node'].includes(step.task) && step.hosts.includes(host.address))
    );
  if (step.kind !== 'operation' || (step.operation !== 'start' && step.operation !== 'restart')) return false;
  const aliases = listIn(step.input.aliases);
  return nodes.some(
    ({ alias, host: at }) => at === host.address && (aliases.length === 0 || aliases.includes(alias)),
  );
}

/** Neither a start nor waiting helps a node whose host has lost its address. Deck cannot ask a silent host. */
export function withAddressFirst(state: ClusterState, step: NextStep): NextStep {
  const lost = state.hosts.find((each) => each.lacksAddress && concerns(state, step, each));
  if (lost) return changeAddress(state, lost);
  if (step.kind !== 'task' || ![...OF_SILENCE, 'restore-ssh'].includes(step.task)) return step;
  const silent = state.hosts.filter(
    ({ address, access, accessError, maintenance }) =>
      step.hosts.includes(address) &&
      maintenance !== 'down' &&
      (access === 'unreachable' || isNoResponse(accessError) || accessError === 'SSH-HOST-KEY-CHANGED'),
  );
  if (silent.length === 0) return step;
  const mayHaveMoved = step.task !== 'restore-ssh' && silent.some(({ sshAddress }) => !sshAddress);
  return { ...step, why: sentences(step.why, mayHaveMoved && ifRenumbered, ifSshMoved(silent)) };
}
