import 'server-only';
import { clusterPlugins } from '@/lib/cluster/plugins/inventory';
import { probeNote } from '@/lib/cluster/records/probe-notes';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import { latestCredible } from '@/lib/core/time/clock';
import { isStandalone } from '@/lib/core/topology/roles';
import { uploadedFile } from '@/lib/inventory/packages/receive';
import { type PlannedPackage, plannedPackage } from '@/lib/inventory/packages/to-plan-package';
import { withZip } from '@/lib/inventory/packages/zip-entries';
import { fitsServer } from '@/lib/inventory/plugins/description';
import { listPluginFiles } from '@/lib/inventory/plugins/store';
import type { BackupPaths } from '@/lib/operations/metadata-backup/items';
import { lastCompleteBackup } from '@/lib/operations/metadata-backup/store';
import { db } from '@/lib/platform/db/client';
import type { ReviewContext } from '@/lib/runs/review-context';
import { configurationChecks } from './config';
import { type EditedFiles, gatherEdits } from './edited-files';
import type { UpgradeFacts } from './facts';
import { gatherCluster } from './gather-cluster';
import { gatherInstallations } from './gather-hosts';
import { hazardSettings } from './hazards';
import type { PluginFacts } from './plugins';

/** The facts that an upgrade is planned from. */
export interface Gathered {
  package: PlannedPackage;
  settings: BackupPaths;
  seen: UpgradeFacts;
  edits?: EditedFiles[];
  /** Absent if only the fourth version number changes, which keeps plugins valid. */
  plugins?: PluginFacts | undefined;
}

async function packageOf(packageId: string): Promise<PlannedPackage> {
  const pack = await db().package.findUnique({ where: { id: packageId } });
  if (pack) return plannedPackage(pack);
  throw new AppError('PACKAGE-GONE', {
    en: 'This package has been removed from Deck.',
    zh: 'Deck 中已无该安装包。',
  });
}

const PLUGIN = /^server\/plugins\/([^/]+)\//;

/** Names of the plugins in an uploaded package; undefined for one that hosts download themselves. */
async function pluginsOf({ source, sha256 }: PlannedPackage): Promise<string[] | undefined> {
  if (source !== 'upload' || !sha256) return undefined;
  const names = await withZip(await uploadedFile(sha256), async ({ entries }) =>
    [...entries.keys()].flatMap((path) => PLUGIN.exec(path)?.[1] ?? []),
  ).catch((error: unknown) => {
    // A damaged zip blocks the review. A missing one fails the step that sends it, before anything stops.
    if (isAppError(error)) throw error;
    return undefined;
  });
  return names && [...new Set(names)].sort();
}

/** Gathers facts from the hosts and the cluster in parallel. Throws PACKAGE-GONE. */
export async function gather(
  cluster: ResolvedCluster,
  from: UpgradeFacts['from'],
  packageId: string,
  settings: BackupPaths,
  context: ReviewContext,
  isRolling = false,
): Promise<Gathered> {
  const { id: clusterId, spec, installations: resolved } = cluster;
  const to = await packageOf(packageId);
  const [installations, running, plugins, edits, used, last, point] = await Promise.all([
    gatherInstallations(resolved, settings),
    gatherCluster(cluster, context, isRolling),
    pluginsOf(to),
    gatherEdits(resolved, from, to),
    fitsServer(from.version, to.version) ? undefined : clusterPlugins(cluster),
    lastCompleteBackup(clusterId),
    db().restorePoint.findFirst({
      where: { clusterId, status: 'verified', takenAt: { lte: latestCredible() } },
      orderBy: { takenAt: 'desc' },
      select: { takenAt: true },
    }),
  ]);
  const now = new Date();
  const seen = {
    clusterId,
    from,
    reported: await probeNote(clusterId, 'versions'),
    to: { ...to, arch: to.arch ?? '', ...(plugins && { plugins }) },
    installations,
    configuration: configurationChecks(spec, { from: from.version, to: to.version, now }),
    settings: hazardSettings(spec),
    standalone: isStandalone(spec),
    ...running,
    lastBackup: last?.createdAt ?? null,
    lastTableBackup: point?.takenAt.toISOString(),
    now: now.toISOString(),
  };
  const uploads = await listPluginFiles(clusterId);
  return {
    package: to,
    settings,
    seen,
    edits,
    plugins: used && { to: seen.to, nodes: used.nodes, uploads },
  };
}
