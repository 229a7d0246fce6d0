import 'server-only';
import { onLeaderOf } from '@/lib/cluster/installations/sessions/with-session';
import { controllersOf } from '@/lib/cluster/records/layout';
import type { LintContext } from '@/lib/cluster/records/lint-draft';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { groupLines } from '@/lib/cluster/revisions/documents';
import { findingsOf, unseenErrors } from '@/lib/cluster/revisions/findings';
import { controllersDownFindings, recoveryFindings } from '@/lib/cluster/rollout/gate-findings';
import type { CurrentDocument } from '@/lib/core/config/document';
import { findingOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { changedSpec, controllersToRestart, type NodeChange } from '@/lib/core/topology/change-nodes';
import { driftOfRows } from '@/lib/core/topology/change-nodes-drift';
import { changedDocuments } from '@/lib/core/topology/change-nodes-files';
import { CHANGE_RULES } from '@/lib/core/topology/change-nodes-findings';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { chunkState } from '@/lib/protocols/dolphindb/chunks';
import { isInContact, type LeaderView } from '@/lib/protocols/dolphindb/leader';

/** Timeout for finding the leader. */
export const ASK_MS = 3000;

/** Returns a finding for each controller that is down and would keep the old node list, except those being removed or on a lost host. */
export function controllerFindings(
  cluster: ResolvedCluster,
  nodeChange: NodeChange,
  { controllers }: Pick<LeaderView, 'controllers'>,
  gone: readonly string[],
): Finding[] {
  // A fully stopped cluster starts with the new list.
  if (!controllers.some(({ reachable }) => reachable)) return [];
  return controllersOf(cluster).flatMap(({ alias, address }, at) => {
    if (isInContact(controllers[at]) || nodeChange.remove.includes(alias) || gone.includes(address))
      return [];
    if (controllers[at]?.reachable)
      return finding.error('SETUP-CONTROLLER-DOWN', {
        en: `Controller ${alias} is not in contact with the others, so it would not receive the new node list`,
        zh: `控制节点 ${alias} 与其他控制节点失去联系，收不到新的节点列表`,
        remedy: { en: 'First repair the network between the hosts.', zh: '请先修复主机之间的网络。' },
        alias,
        host: address,
      });
    return finding.error('SETUP-CONTROLLER-DOWN', {
      en: `Controller ${alias} is not responding, so it would not receive the new node list. If this controller later became the Raft leader, the cluster would lose the new nodes`,
      zh: `控制节点 ${alias} 无响应，收不到新的节点列表。若它之后成为 leader，新节点将从集群中消失`,
      remedy: {
        en: 'Start the controller first, on the Overview tab.',
        zh: '请先在“概览”页启动该控制节点。',
        targets: ['operation start aliases'],
      },
      alias,
      host: address,
    });
  });
}

/** Returns what the rolling restart after a change would wait for. `controllerFindings` covers the hosts that are not lost. */
export async function restartFindings(
  cluster: ResolvedCluster,
  nodeChange: NodeChange,
  { controllers, leader }: LeaderView,
  gone: readonly string[],
): Promise<Finding[]> {
  if (controllersToRestart(cluster.spec, nodeChange).length === 0 || !leader) return [];
  const down = controllersOf(cluster).filter(
    ({ alias, address }, at) =>
      !controllers[at]?.reachable && gone.includes(address) && !nodeChange.remove.includes(alias),
  );
  // The run asks again before it stops a node, so a failure here only warns.
  const recovery = await onLeaderOf(cluster, ASK_MS, chunkState).then(
    recoveryFindings,
    (error: unknown): Finding[] => [{ ...findingOf(error), severity: 'warning' }],
  );
  return [...controllersDownFindings(down), ...recovery];
}

/** Returns the linter errors that a change introduces, except for rules already checked on the change. */
export function lintFindings(
  spec: ClusterSpec,
  nodeChange: NodeChange,
  documents: CurrentDocument[],
  context: LintContext,
): Finding[] {
  const before = findingsOf(spec, documents, context);
  const after = changedDocuments(documents, spec, nodeChange);
  return unseenErrors(before, findingsOf(changedSpec(spec, nodeChange), after, context)).filter(
    ({ rule }) => !CHANGE_RULES.has(rule),
  );
}

/**
 * Returns findings for entries in the cluster's own node list that Deck does not know. If the list cannot be read,
 * returns an error that blocks the change.
 */
export function listFindings(
  spec: ClusterSpec,
  nodeChange: NodeChange,
  documents: CurrentDocument[],
): Finding[] {
  const list = documents.find(({ kind }) => kind === 'cluster.nodes');
  if (list && list.source !== 'stored')
    return driftOfRows(spec, nodeChange, groupLines('cluster.nodes', list.text));
  const message = {
    en: `Deck cannot read the node list from the cluster. ${list?.problem?.en ?? ''}`.trim(),
    zh: `目前无法从集群读取节点列表。${list?.problem?.zh ?? ''}`,
  };
  return [finding.error('SETUP-NO-LEADER', message)];
}
