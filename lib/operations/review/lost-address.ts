// Findings and step labels for a host that no longer has its nodes' address. Pure.
import { requestOf } from '@/lib/cluster/observe/planned';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Plan } from '@/lib/runs/plan';
import { withLabels } from '@/lib/runs/steps';
import { changeAddress } from '@/lib/state/next-step/address';
import type { ClusterState } from '@/lib/state/types';

const STARTING = ['start', 'restart', 'rolling-restart'];

/** This is a hazard, not a blocker, because a working address behind NAT is missing from the host too. */
export function lostAddressFindings(state: ClusterState, plan: Plan): Finding[] {
  const lost = state.hosts.filter(({ lacksAddress }) => lacksAddress);
  // A change of nodes checks addresses itself.
  if (lost.length === 0 || plan.kind === 'setup') return [];
  const { starts } = requestOf(state.hosts, plan).planned;
  // The lost address may be why the start is blocked.
  const isBlocked = plan.stages.length === 0 && STARTING.includes(plan.kind);
  return lost
    .filter(({ address }) => isBlocked || starts.some(({ host }) => host === address))
    .map((host) =>
      finding.warning('START-ADDRESS-LOST', {
        en: `Starting the nodes on ${host.address} will not bring them back.`,
        zh: `启动 ${host.address} 上的节点无法使其恢复服务。`,
        host: host.address,
        accept: 'answer',
        remedy: changeAddress(state, host).why,
      }),
    );
}

/**
 * Shows the steps on such a host under the address at which they run. An upgrade keeps its labels, because it finds
 * its steps by them.
 */
export function withPresentLabels({ hosts }: ClusterState, plan: Plan): Plan {
  const labels = hosts.flatMap(({ id, lacksAddress, sshAddress }) =>
    lacksAddress && sshAddress ? [[id, sshAddress] as const] : [],
  );
  if (labels.length === 0 || plan.kind.startsWith('upgrade')) return plan;
  return { ...plan, stages: withLabels(plan.stages, new Map(labels)) };
}
