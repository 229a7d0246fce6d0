import 'server-only';
import { dequal } from 'dequal';
import type { ServiceState } from '@/lib/cluster/installations/process/systemd-host';
import { shutdownService } from '@/lib/cluster/installations/process/systemd-shutdown';
import { unitName } from '@/lib/cluster/installations/process/systemd-unit';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { surveyHosts } from '@/lib/operations/deploy/options/survey';
import { clusterServices, serviceNodes } from '@/lib/operations/services/services';

/** A unit names its node, and an agent's shutdown unit names the controllers of its host. */
function isOutdated(node: NodeArgs, before: NodeArgs[], after: NodeArgs[]): boolean {
  const old = before.find((each) => each.hostId === node.hostId && unitName(each) === unitName(node));
  if (!old) return false;
  if (old.alias !== node.alias) return true;
  return node.role === 'agent' && !dequal(shutdownService(node, before), shutdownService(node, after));
}

/**
 * Returns the services that a change outdates, under their new aliases. Leaves out what Deck cannot update, and
 * units that someone has edited.
 */
export async function outdatedServices(
  before: ResolvedCluster,
  after: ResolvedCluster,
  silent: string[],
): Promise<ServiceState[]> {
  const nodes = serviceNodes(after)
    .filter((node, _, all) => isOutdated(node, serviceNodes(before), all))
    .filter(({ address, project }) => !project && !silent.includes(address));
  const installations = before.installations.filter((at) => nodes.some(({ hostId }) => hostId === at.hostId));
  if (installations.length === 0) return [];
  const [hosts, surveyed] = await Promise.all([
    clusterServices({ ...before, installations }),
    surveyHosts(before, installations),
  ]);
  return nodes.flatMap((node) => {
    const isHere = ({ hostId }: { hostId: string }): boolean => hostId === node.hostId;
    const service = hosts.find(isHere)?.services.find(({ unit }) => unit === unitName(node));
    const mayUpdate =
      service && service.file !== 'not-installed' && !service.differs && surveyed.find(isHere)?.root;
    return mayUpdate ? { ...service, alias: node.alias } : [];
  });
}
