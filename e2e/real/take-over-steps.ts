import { FIRST_ACCOUNT } from '@/lib/cluster/records/password';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { tokensOf } from '@/lib/core/findings/consent';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { discoverClusters } from '@/lib/operations/take-over/discover';
import { reviewTakeOver, takeOver } from '@/lib/operations/take-over/take-over';
import { actor, forget, hostIdsOf, succeeded } from './deck';
import { restart } from './deploy-steps';
import { compareRows, createTable } from './rows';
import type { Servers } from './servers';
import type { Step } from './steps';

const sitesOf = ({ nodes }: ClusterSpec): string =>
  nodes
    .map(({ host, port, alias, role }) => `${host}:${port}:${alias} (${role})`)
    .sort()
    .join(', ');

/** Returns the steps that take over the servers that `started` has set up by hand. */
export function takeOverSteps(started: Step, servers: () => Servers): Step[] {
  const { where } = started;
  const name = `${where} by hand`;
  let clusterId = '';
  const taken: Step = {
    name: 'Take over',
    where,
    after: started,
    async run() {
      const { spec } = servers();
      const hostIds = await hostIdsOf(spec);
      const { clusters } = await discoverClusters(hostIds);
      const [found] = clusters;
      if (!found || clusters.length > 1)
        throw new Error(`The scan found ${clusters.length} clusters instead of one.`);
      const input = { hostIds, found: found.id, name, ...FIRST_ACCOUNT };
      const { findings } = await reviewTakeOver(input);
      ({ clusterId } = await succeeded(await takeOver({ ...input, accepted: tokensOf(findings) }, actor)));
      const stored = sitesOf((await resolveCluster(clusterId)).spec);
      if (stored !== sitesOf(spec)) throw new Error(`Deck recorded ${stored} instead of ${sitesOf(spec)}.`);
      return `Deck recorded every node. Findings: ${[...new Set(findings.map(({ rule }) => rule))].join(', ') || 'none'}.`;
    },
  };
  const restarted = async (): Promise<string> => {
    const table = await createTable(servers(), 'taken');
    return `${await restart(servers(), clusterId)} ${await compareRows(servers(), [table])}`;
  };
  const removed = async (): Promise<string> => {
    await forget(name);
    return 'Deck has no record of it.';
  };
  return [
    taken,
    { name: 'Restart after the take-over', where, after: taken, run: restarted },
    { name: 'Remove from Deck', where, after: started, run: removed },
  ];
}
