import 'server-only';
import { installationMissing } from '@/lib/cluster/installations/missing';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { Finding } from '@/lib/core/findings/finding';
import { groupBy } from '@/lib/core/group-by';
import { type NodeChange, removedNodes } from '@/lib/core/topology/change-nodes';
import { presenceOf } from './presence';

/** Returns the hosts of leaving nodes that are lost. One without its installation is too, unless it is to get nodes. */
export async function lostHosts(
  { installations, spec }: ResolvedCluster,
  nodeChange: NodeChange,
): Promise<{ silent: string[]; missing: Finding[] }> {
  const leaving = removedNodes(spec, nodeChange).map(({ host }) => host);
  const arriving = nodeChange.add.map(({ host }) => host);
  const hosts = [...groupBy(installations, ({ address }) => address)].filter(([address]) =>
    [...leaving, ...arriving].includes(address),
  );
  const seen = await Promise.all(
    hosts.map(async ([address, [{ dir }]]) => ({
      address,
      dir,
      state: await presenceOf({ installations }, address),
    })),
  );
  return {
    silent: seen.flatMap(({ address, state }) =>
      state !== 'there' && leaving.includes(address) ? address : [],
    ),
    missing: seen
      .filter(({ address, state }) => state === 'empty' && arriving.includes(address))
      .map(installationMissing),
  };
}
