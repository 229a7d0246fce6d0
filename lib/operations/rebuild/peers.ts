// What a rebuilt host gets from the cluster's other hosts.
import 'server-only';
import { inspectionContext } from '@/lib/cluster/installations/launch/inspection-context';
import { versionOf } from '@/lib/cluster/installations/sessions/version';
import { nodesIn, type ResolvedInstallation } from '@/lib/cluster/records/layout';
import { reportedFor } from '@/lib/cluster/records/reported-versions';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { onHost } from '@/lib/cluster/revisions/read-files';
import type { ConfigDocument } from '@/lib/core/config/document';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { sameVersion } from '@/lib/core/lint/version';
import type { PlannedPackage } from '@/lib/inventory/packages/to-plan-package';
import { shippedFiles } from '@/lib/operations/custom-files/shipped';
import { arrivalsIn } from '@/lib/operations/custom-files/sources';
import { type Survey, survey } from '@/lib/operations/custom-files/survey';
import { backupSettings } from '@/lib/operations/metadata-backup/settings';
import { SURVEY_MS, withHosts } from '@/lib/operations/scaling/custom-files';
import type { HostContext } from '@/lib/runs/action';
import { skipHost } from '@/lib/safety/next-start/learn';
import { type InstallationRemains, installationRemains } from './remains';

/** Returns the whole installations on the other hosts. */
export async function peersOf(cluster: ResolvedCluster, hostId: string): Promise<ResolvedInstallation[]> {
  const found = await Promise.all(
    cluster.installations
      .filter((at) => at.hostId !== hostId && !at.watchedOnly)
      .map((at) =>
        onHost(at.hostId, (conn) => installationRemains(inspectionContext(cluster.id, conn), at)).catch(
          skipHost,
        ),
      ),
  );
  return found.flatMap((each) => (each?.hasPrograms && !each.isBare ? each.at : []));
}

/** Blocks a package that the other hosts no longer run. */
export async function versionFindings(
  clusterId: string,
  peers: ResolvedInstallation[],
  version: string,
): Promise<Finding[]> {
  const asked = peers.flatMap((at) => nodesIn(at).slice(0, 1));
  const running = await Promise.all(asked.map((node) => versionOf(node).catch(skipHost)));
  const expected = await reportedFor(clusterId, version);
  const other = running.find((each) => each && !sameVersion(each, expected));
  if (!other) return [];
  return [
    finding.error('REBUILD-VERSION', {
      en: `Deck would install ${version}, but other nodes of the cluster run ${other}.`,
      zh: `Deck 将安装 ${version}，但集群的其他节点运行的是 ${other}。`,
      accept: 'word',
      remedy: {
        en: 'If the cluster was upgraded outside Deck, first choose “Scan again…” on its Overview.',
        zh: '若集群是在 Deck 之外升级的，请先在其概览页选择“重新扫描…”。',
        targets: ['operation rescan'],
      },
    }),
  ];
}

interface Wanted {
  installations: InstallationRemains[];
  peers: ResolvedInstallation[];
  documents: ConfigDocument[];
  package: PlannedPackage;
}

/** Finds the plugins, modules, scripts and certificates that nodes of the same kind have. */
export async function filesFromPeers(
  { conn }: HostContext,
  cluster: ResolvedCluster,
  { installations, peers, documents, package: pkg }: Wanted,
): Promise<Survey[]> {
  const { baseDir } = await backupSettings(cluster.id);
  const layout = { ha: cluster.spec.ha, installations: cluster.installations, documents, baseDir };
  const shipped = pkg.source === 'upload' && !pkg.image ? await shippedFiles(pkg.id) : undefined;
  const all: Survey[] = [];
  for (const { at: target, isBare: fresh, hasPrograms } of installations) {
    const arrivals = arrivalsIn(target, new Set(nodesIn(target).map(({ alias }) => alias)), peers);
    if (arrivals.length === 0 || (hasPrograms && !fresh)) continue;
    await withHosts([...new Set(arrivals.map(({ source }) => source.hostId))], async (conns) => {
      const remote = (hostId: string) => ({ conn: conns.get(hostId) ?? conn, timeoutMs: SURVEY_MS });
      all.push(await survey({ target, arrivals, fresh, before: layout, after: layout, shipped, remote }));
    });
  }
  return all;
}
