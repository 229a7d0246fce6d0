import 'server-only';
import { dataHoldersOf } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { type Access, visibleClusters } from '@/lib/core/access/access';
import type { Text } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import { troubledTargets } from '@/lib/table-backups/restore-points/directories';
import {
  type Condition,
  conditionOf,
  type Damage,
  UNDAMAGED,
} from '@/lib/table-backups/restore-points/evidence';
import { defaultDirectory } from '@/lib/table-backups/restore-points/layout';
import type { DatabaseSummary } from '@/lib/table-backups/restore-points/manifest';
import { pinReasons } from '@/lib/table-backups/restore-points/pins';
import { evidenceOf } from './damage';
import { listTargetNames } from './targets';

const MAX_COPIES = 500;

/** An off-site copy as pages show it. */
export interface CopyRow {
  id: string;
  pointId: string;
  /** ISO 8601 in UTC. */
  takenAt: string;
  sourceClusterId: string;
  policyName: string;
  target: { id: string; name: string };
  serverVersion: string;
  databases: string[];
  hasSettings: boolean;
  sizeBytes: number;
  /** Every file has been read back since then, in ms since 1970. */
  checkedAt: number | undefined;
  damage: Damage | undefined;
  condition: Condition;
  /** Set if its restore point is pinned, which keeps the copy too. */
  pinReason?: Text | undefined;
}

export interface OffsiteView {
  /** The clusters, known to this Deck or not, whose copies the user may see. */
  sources: { id: string; name: string }[];
  sourceId: string;
  copies: CopyRow[];
  /** The cluster's own restore points that can be copied, newest first. */
  points: { id: string; takenAt: string; policyName: string }[];
  dataNodes: string[];
  /** A suggested download directory. */
  directory: string;
}

/** Returns what the Off-site page of a cluster shows, with the copies of `wantedSource` or else of the cluster itself. */
export async function offsiteView(
  clusterId: string,
  access: Access,
  wantedSource?: string,
): Promise<OffsiteView> {
  const targetId = { in: (await listTargetNames(clusterId)).map(({ id }) => id) };
  const groups = await db().offsiteCopy.groupBy({
    by: ['sourceClusterId'],
    where: { targetId, sourceClusterId: visibleClusters(access) },
    _max: { sourceName: true },
    orderBy: { sourceClusterId: 'asc' },
  });
  const sources = groups
    .map(({ sourceClusterId: id, _max }) => ({ id, name: _max.sourceName ?? id }))
    .sort((a, b) => a.name.localeCompare(b.name));
  const sourceId =
    [wantedSource, clusterId].find((wanted) => sources.some(({ id }) => id === wanted)) ??
    sources[0]?.id ??
    clusterId;
  const copies = await db().offsiteCopy.findMany({
    where: { targetId, sourceClusterId: sourceId },
    include: { target: { select: { id: true, name: true } } },
    orderBy: [{ takenAt: 'desc' }, { id: 'asc' }],
    take: MAX_COPIES,
  });
  const points = await db().restorePoint.findMany({
    where: { clusterId, status: { in: UNDAMAGED }, policyId: { not: null } },
    select: { id: true, takenAt: true, policy: { select: { name: true, directory: true } } },
    orderBy: { takenAt: 'desc' },
  });
  const { installations, installDir } = await resolveCluster(clusterId);
  const nodes = dataHoldersOf({ installations });
  const troubled = await troubledTargets();
  const pins = await pinReasons(copies.map(({ pointId }) => pointId));
  return {
    sources,
    sourceId,
    copies: copies.map(
      ({ id, pointId, sourceClusterId, policyName, target, serverVersion, hasSettings, ...copy }) => ({
        id,
        pointId,
        sourceClusterId,
        policyName,
        target,
        serverVersion,
        hasSettings,
        pinReason: pins.get(`${sourceClusterId} ${pointId}`),
        takenAt: copy.takenAt.toISOString(),
        databases: (copy.databases as unknown as DatabaseSummary[]).map(({ path }) => path),
        sizeBytes: Number(copy.sizeBytes),
        checkedAt: copy.checkedAt?.getTime(),
        damage: evidenceOf(copy).damage,
        condition: conditionOf({ ...evidenceOf(copy), isUnreachable: troubled.has(target.id) }, Date.now()),
      }),
    ),
    points: points.map(({ id, takenAt, policy }) => ({
      id,
      takenAt: takenAt.toISOString(),
      policyName: policy?.name ?? '',
    })),
    dataNodes: nodes.map(({ alias }) => alias),
    directory: points[0]?.policy?.directory ?? defaultDirectory(nodes[0]?.dir ?? installDir),
  };
}
