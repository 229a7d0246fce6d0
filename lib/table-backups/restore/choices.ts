import 'server-only';
import { type Access, visibleClusters } from '@/lib/core/access/access';
import { holdsData } from '@/lib/core/topology/roles';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { db } from '@/lib/platform/db/client';
import { getPoint } from '@/lib/table-backups/restore-points/store';

/** What the restore dialog offers. */
export interface RestoreChoices {
  takenAt: string;
  hasSettings: boolean;
  databases: { path: string; tables: string[] }[];
  /** The clusters that the user may restore into. */
  clusters: { id: string; name: string; dataNodes: string[] }[];
}

/** Throws NOT-FOUND. */
export async function restoreChoices(
  access: Access,
  clusterId: string,
  pointId: string,
): Promise<RestoreChoices> {
  const { takenAt, hasSettings, databases } = await getPoint(clusterId, pointId);
  const clusters = await db().cluster.findMany({
    where: { id: visibleClusters(access, 'operator'), deployedAt: { not: null } },
    select: { id: true, name: true, spec: true },
    orderBy: { name: 'asc' },
  });
  return {
    takenAt: takenAt.toISOString(),
    hasSettings,
    databases: databases.map(({ path, tables }) => ({ path, tables: tables.map(({ name }) => name) })),
    clusters: clusters.map(({ id, name, spec }) => ({
      id,
      name,
      dataNodes: ClusterSpec.parse(spec)
        .nodes.filter(holdsData)
        .map(({ alias }) => alias),
    })),
  };
}
