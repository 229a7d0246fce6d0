import 'server-only';
import { clusterData } from '@/lib/cluster/installations/launch/guard';
import { type LaunchRecord, launchStore } from '@/lib/cluster/installations/launch/store';
import type { ClusterData } from '@/lib/cluster/installations/process/systemd-guard';
import {
  type HostServices,
  parseServices,
  type ServiceState,
  servicesCommand,
} from '@/lib/cluster/installations/process/systemd-host';
import { preferringRoot } from '@/lib/cluster/installations/remote';
import { agentsOf, controllersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { groupBy } from '@/lib/core/group-by';
import { publicError } from '@/lib/core/http/http';
import { hasUnwrittenList } from '@/lib/safety/next-start/guard-list-job';
import type { ServicesHost } from './view';

const READING = { timeoutMs: 15_000, readOnly: true, label: 'inspect services' };

const servicesOn = (hostId: string, nodes: NodeArgs[], data?: ClusterData): Promise<HostServices> =>
  onHost(hostId, async (conn) => {
    const { stdout } = await preferringRoot(conn).exec(servicesCommand(nodes), READING);
    return parseServices(stdout, nodes, data);
  });

/** Returns the controllers and then the agents that a unit can run. */
export function serviceNodes(cluster: Pick<ResolvedCluster, 'installations'>): NodeArgs[] {
  return [...controllersOf(cluster), ...agentsOf(cluster)];
}

/** The scan finds a unit by its working directory. The launch record also knows other units, and supervisord. */
function withLauncher(service: ServiceState, records: LaunchRecord[]): ServiceState {
  const launcher = records.find(({ alias }) => alias === service.alias)?.launcher;
  if (service.other || service.file !== 'not-installed' || !launcher || launcher.kind === 'direct')
    return service;
  const other = launcher.kind === 'unit' ? launcher.unit : 'supervisord';
  return other === service.unit ? service : { ...service, other };
}

/** Inspects the units of a cluster's controllers and agents on all hosts in parallel; an unreachable host gets an error. */
export async function clusterServices(cluster: ResolvedCluster): Promise<ServicesHost[]> {
  const hosts = groupBy(serviceNodes(cluster), ({ hostId }) => hostId);
  const records = await launchStore().records(cluster.id);
  // A list that its job is about to update needs nobody's attention.
  const data = hasUnwrittenList(cluster.id) ? await clusterData(cluster.id) : undefined;
  return Promise.all(
    [...hosts].map(async ([hostId, own]): Promise<ServicesHost> => {
      const host = { hostId, address: own[0]?.address ?? '' };
      try {
        const { systemd, services } = await servicesOn(hostId, own, data);
        const here = records.filter((record) => record.hostId === hostId);
        return { ...host, systemd, services: services.map((service) => withLauncher(service, here)) };
      } catch (error) {
        return { ...host, systemd: false, services: [], error: publicError(error) };
      }
    }),
  );
}
