import { documentsOfSpec } from '@/lib/cluster/revisions/documents';
import { movedNodes, type NodeChange } from '@/lib/core/topology/change-nodes';
import type { DeployInput } from '@/lib/operations/deploy/deploy-input';
import { decide } from '@/lib/operations/operation';
import type { SetupFacts } from '@/lib/operations/scaling/gather-facts';
import { movesOf } from '@/lib/operations/scaling/moves';
import { nodes } from '@/lib/operations/scaling/operation';
import type { SetupInput } from '@/lib/operations/scaling/schemas';
import { changedCluster } from '@/lib/operations/scaling/target-cluster';
import { caseOf } from './case';

type Known = Pick<DeployInput, 'cluster' | 'hosts'> & Partial<DeployInput>;

/**
 * Validates and plans a node change for a cluster that is not in any database. `hosts` are its own hosts and those
 * that could join.
 */
export function decideNodes(
  { cluster, hosts, package: pkg, licence }: Known,
  changed: Partial<NodeChange>,
  { input, facts }: { input?: Partial<SetupInput>; facts?: Partial<SetupFacts> } = {},
) {
  const nodeChange = { hosts: [], add: [], remove: [], ...changed };
  const joins = ({ address }: { address: string }) =>
    nodeChange.hosts.some((host) => host.address === address);
  const own = hosts.filter((host) => !joins(host));
  const asked = { ...nodeChange, start: true, restart: 'later' as const, note: '', ...input };
  const it = caseOf({ cluster, hosts: own }, asked, undefined);
  const seen: SetupFacts = {
    cluster: it.cluster,
    nodeChange,
    documents: documentsOfSpec(cluster.spec),
    joining: hosts.filter(joins),
    package: pkg,
    licence,
    silent: [],
    moves: [],
    findings: [],
    ...facts,
  };
  if (movedNodes(cluster.spec, nodeChange).length > 0)
    seen.moves = movesOf(seen, changedCluster(it.cluster, nodeChange, hosts));
  return decide(nodes, { ...it, at: new Date(0).toISOString(), facts: seen });
}
