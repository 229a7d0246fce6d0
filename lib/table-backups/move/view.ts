import 'server-only';
import { clientNodes } from '@/lib/cluster/records/client-nodes';
import { type Access, can, visibleClusters } from '@/lib/core/access/access';
import { capabilitiesOf, holdsData } from '@/lib/core/topology/roles';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { db } from '@/lib/platform/db/client';
import type { RunStatus } from '@/lib/runs/view';
import { findMove, pointOfMove } from './store';
import type { Comparison } from './types';

export interface MoveTarget {
  id: string;
  name: string;
  dataNodes: string[];
  /** Where clients connect, as `host:port`. */
  sites: string[];
}

export interface MoveRun {
  id: string;
  status: RunStatus;
  createdAt: string;
}

export interface MoveProgress {
  target: MoveTarget;
  /** Absent if the move's backup policy was deleted. */
  policy?: { name: string; directory: string } | undefined;
  backup?: MoveRun | undefined;
  pointId?: string | undefined;
  restore?: MoveRun | undefined;
  keptUsers: string[];
  comparison?: Comparison | undefined;
}

export interface MoveView {
  exists: boolean;
  /** Only for operators of both sides, because it names accounts and permissions. */
  progress?: MoveProgress;
}

/** Returns the clusters that the user may move a server into. */
export async function moveTargets(access: Access): Promise<MoveTarget[]> {
  const clusters = await db().cluster.findMany({
    where: { id: visibleClusters(access, 'operator'), deployedAt: { not: null } },
    select: { id: true, name: true, spec: true },
    orderBy: { name: 'asc' },
  });
  return clusters.flatMap(({ id, name, spec: stored }) => {
    const spec = ClusterSpec.parse(stored);
    if (!capabilitiesOf(spec).scaling) return [];
    return {
      id,
      name,
      dataNodes: spec.nodes.filter(holdsData).map(({ alias }) => alias),
      sites: clientNodes(spec).map(({ address }) => address),
    };
  });
}

export async function moveRun(id: string | null): Promise<MoveRun | undefined> {
  const run = id && (await db().run.findUnique({ where: { id }, select: { status: true, createdAt: true } }));
  return id && run
    ? { id, status: run.status as RunStatus, createdAt: run.createdAt.toISOString() }
    : undefined;
}

/** Returns the stored state of a server's move. */
export async function moveView(access: Access, clusterId: string): Promise<MoveView> {
  const move = await findMove(clusterId);
  if (!move) return { exists: false };
  const target = (await moveTargets(access)).find(({ id }) => id === move.targetId);
  if (!target || !can(access, 'operator', clusterId)) return { exists: true };
  const policy = await db().backupPolicy.findUnique({
    where: { id: move.policyId },
    select: { name: true, directory: true },
  });
  return {
    exists: true,
    progress: {
      target,
      policy: policy ?? undefined,
      backup: await moveRun(move.backupRunId),
      pointId: await pointOfMove(move),
      restore: await moveRun(move.restoreRunId),
      keptUsers: move.keptUsers ?? [],
      comparison: move.comparison ?? undefined,
    },
  };
}
