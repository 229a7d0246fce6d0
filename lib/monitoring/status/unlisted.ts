// What a controller's table leaves out. That says nothing about those nodes.
import { type CannotTell, callAndReply, cannotTellSentence } from '@/lib/core/findings/cannot-tell';
import { joinTexts, type Text } from '@/lib/core/text';
import type { NodeSpec } from '@/lib/core/topology/spec';
import { type ClusterNode, omitsAgents } from '@/lib/protocols/dolphindb/perf';

/** Returns the aliases of the nodes of a kind that this server does not list. */
export function unlistedNodes(nodes: NodeSpec[], rows: ClusterNode[]): string[] {
  const [own, ...others] = rows.filter(({ role }) => role === 'controller');
  // Before 2.00.7, a table marks no leader and lists no other controller.
  const omitsPeers = own?.isLeader === null && others.length === 0;
  const hasNoAgents = omitsAgents(rows);
  return nodes.flatMap(({ role, alias }) =>
    (role === 'controller' ? omitsPeers && alias !== own.alias : role === 'agent' && hasNoAgents)
      ? alias
      : [],
  );
}

export function untoldProblem(untold: CannotTell | undefined): Text[] {
  if (!untold) return [];
  const reply = callAndReply(untold);
  return [joinTexts(cannotTellSentence('members'), { en: reply, zh: reply })];
}
