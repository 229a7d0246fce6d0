import 'server-only';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { ConfigDocument } from '@/lib/core/config/document';
import { findingOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import type { NodeChange } from '@/lib/core/topology/change-nodes';
import { changedDocuments } from '@/lib/core/topology/change-nodes-files';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import type { PlannedPackage } from '@/lib/inventory/packages/to-plan-package';
import { surveyFindings } from '@/lib/operations/custom-files/findings';
import { shippedFiles } from '@/lib/operations/custom-files/shipped';
import { arrivalsIn, isSameInstallation } from '@/lib/operations/custom-files/sources';
import { type Survey, survey } from '@/lib/operations/custom-files/survey';
import type { HostConnection } from '@/lib/protocols/ssh/types';

export const SURVEY_MS = 120_000;

interface Facts {
  cluster: ResolvedCluster;
  nodeChange: NodeChange;
  documents: ConfigDocument[];
  /** Addresses of hosts that do not respond. */
  silent: string[];
  baseDir?: string;
  package?: PlannedPackage;
}

export function withHosts<T>(
  [hostId, ...rest]: string[],
  work: (conns: Map<string, HostConnection>) => Promise<T>,
  conns = new Map<string, HostConnection>(),
): Promise<T> {
  if (hostId === undefined) return work(conns);
  return withHost(hostId, (conn) => withHosts(rest, work, conns.set(hostId, conn)));
}

/** Finds the plugins, modules and scripts that new and moved nodes need; `after` is the cluster as it will be. */
export async function surveyCustomFiles(
  { cluster, nodeChange, documents, silent, baseDir, package: pkg }: Facts,
  after: ResolvedCluster,
): Promise<{ customFiles: Survey[]; findings: Finding[] }> {
  const known = cluster.installations.filter((at) => !at.watchedOnly && !silent.includes(at.address));
  const aliases = new Set(nodeChange.add.map(({ alias }) => alias));
  const targets = after.installations
    .map((target) => ({ target, arrivals: arrivalsIn(target, aliases, known) }))
    .filter(({ target, arrivals }) => arrivals.length > 0 && !target.watchedOnly);
  const hostIds = targets.flatMap(({ target, arrivals }) =>
    [target, ...arrivals.map(({ source }) => source)].map(({ hostId }) => hostId),
  );
  const layouts = {
    before: { ha: cluster.spec.ha, installations: cluster.installations, documents, baseDir },
    after: {
      ha: after.spec.ha,
      installations: after.installations,
      baseDir,
      documents: changedDocuments(documents, cluster.spec, nodeChange),
    },
  };
  try {
    const customFiles = await withHosts([...new Set(hostIds)], async (conns) => {
      const remote = (hostId: string) => ({
        conn: conns.get(hostId) as HostConnection,
        timeoutMs: SURVEY_MS,
      });
      const all: Survey[] = [];
      for (const each of targets) {
        const fresh = !cluster.installations.some((at) => isSameInstallation(at, each.target));
        const shipped =
          fresh && pkg?.source === 'upload' && !pkg.image ? await shippedFiles(pkg.id) : undefined;
        all.push(await survey({ ...each, ...layouts, fresh, shipped, remote }));
      }
      return all;
    });
    return { customFiles, findings: surveyFindings(customFiles) };
  } catch (error) {
    return { customFiles: [], findings: [findingOf(error)] };
  }
}
