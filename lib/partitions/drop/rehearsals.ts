// What earlier rehearsals showed, and whether another one has room.
import 'server-only';
import { z } from 'zod';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { DatedDatabase } from '@/lib/cluster/time-partitions/types';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { sha256 } from '@/lib/core/hashes/sha256';
import { thresholdOf } from '@/lib/operations/replicas/disk-capacity';
import { onStorageLeader, storageOf } from '@/lib/operations/replicas/health/snapshot';
import { db } from '@/lib/platform/db/client';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { PartitionLevel } from '@/lib/protocols/dolphindb/partition-scheme';
import { clusterPerf } from '@/lib/protocols/dolphindb/perf';
import { observation, saveObservation } from '@/lib/runs/observations';
import { MINUTE } from '@/lib/runs/steps';
import { disksOf } from '@/lib/table-backups/restore/space';
import { onFirstNode } from './first-node';

const Level = PartitionLevel.pick({ partitionColumnType: true }).extend({
  type: z.enum(['VALUE', 'RANGE', 'LIST', 'HASH']),
});
const Shape = z.object({
  scheme: z.array(Level),
  dateLevel: z.number().int(),
  engine: z.string(),
  sharesChunks: z.boolean(),
});
export type Shape = z.infer<typeof Shape>;

export const rehearsalStep = { name: 'rehearse-drop', args: Shape };

/** Leaves out the values, which grow as clients write. */
export const shapeOf = ({ scheme, engine, sharesChunks }: DatedDatabase, dateLevel: number): Shape =>
  Shape.parse({ scheme, dateLevel, engine, sharesChunks });

const PASSED = 'drop-rehearsed:';
const UNSEEN_LACK = 'drop-rehearsal-no-space';
/** How long a lack of space that only a rehearsal could see is taken to last. */
const LACK_MS = 24 * 60 * MINUTE;

const passOf = (shape: Shape, server: string): string =>
  `${PASSED}${server}:${sha256(JSON.stringify(Shape.parse(shape))).slice(0, 16)}`;

export const serverOf = async (cluster: ResolvedCluster): Promise<string> =>
  (await onFirstNode(storageOf(cluster), (session) => version(session, { timeoutMs: MINUTE }))).number;

export const notePassed = (runId: string, shape: Shape, server: string): Promise<void> =>
  saveObservation(runId, passOf(shape, server), {});

/** Returns the run whose rehearsal passed on this cluster with this shape and server version. */
export async function passedIn(clusterId: string, shape: Shape, server: string): Promise<string | undefined> {
  const found = await db().runObservation.findFirst({
    where: { name: passOf(shape, server), run: { clusterId } },
    select: { runId: true },
  });
  return found?.runId;
}

const GB = 1024 ** 3;

/** Above `volumeUsageThreshold`, DolphinDB's manual still allows writes while this much is free. */
export const keepsWriting = (freeBytes: number, used: number): boolean =>
  freeBytes >= 50 * GB || (freeBytes >= 10 * GB && used < 0.98);

/** Describes the data nodes that have reached `volumeUsageThreshold`, and those of them that create no partitions. */
export async function diskUsage(cluster: ResolvedCluster): Promise<{ over: string[]; full: string[] }> {
  const perf = await onStorageLeader(storageOf(cluster), (session) => clusterPerf(session));
  const over = disksOf(perf).flatMap(({ alias, freeBytes, capacityBytes }) => {
    const used = 1 - freeBytes / capacityBytes;
    const limit = thresholdOf(cluster.spec, alias);
    const seen = `${alias}: ${(100 * used).toFixed(1)}% used, volumeUsageThreshold=${limit}`;
    return used >= limit ? { seen, isFull: !keepsWriting(freeBytes, used) } : [];
  });
  return {
    over: over.map(({ seen }) => seen),
    full: over.flatMap(({ seen, isFull }) => (isFull ? seen : [])),
  };
}

/** Stores a lack of space that the nodes' figures do not show, such as a quota, for the next review. */
export const noteUnseenLack = (runId: string, seen: string): Promise<void> =>
  saveObservation(runId, UNSEEN_LACK, { seen, at: Date.now() });

async function unseenLack(clusterId: string): Promise<string | undefined> {
  const last = await db().runStep.findFirst({
    where: { key: rehearsalStep.name, status: { in: ['succeeded', 'failed'] }, run: { clusterId } },
    orderBy: { endedAt: 'desc' },
  });
  if ((last?.error as { code?: string } | null)?.code !== 'DROP-REHEARSAL-NO-SPACE') return undefined;
  const lack = await observation<{ seen: string; at: number }>(last?.runId ?? '', UNSEEN_LACK);
  return lack && Date.now() - lack.at < LACK_MS ? lack.seen : undefined;
}

/** Every drop needs an administrator, so nobody else can accept it. */
export const noSpace = (seen: string): Finding =>
  finding.warning('DROP-REHEARSAL-NO-SPACE', {
    en: 'There is not enough disk space to rehearse the drop, and no rehearsal has passed for this kind of scheme on this DolphinDB version.',
    zh: '磁盘空间不足，无法预演删除，且此类分区方案尚未在当前 DolphinDB 版本上通过预演。',
    seen,
    accept: 'read',
    why: {
      en: 'Without a rehearsal, Deck learns only after the first batch of partitions whether this server drops more than it should.',
      zh: '不经预演，Deck 只有在删除第一批分区之后，才能发现服务器是否多删了数据。',
    },
    remedy: {
      en: 'Free some space on the data nodes’ volumes, or accept this hazard as an administrator to drop without a rehearsal. You can do either before you start or resume the run.',
      zh: '请释放数据节点存储卷的部分空间，或由管理员接受此风险，不经预演直接删除。开始或继续任务之前均可如此处理。',
    },
  });

/** Returns the hazard of a drop that needs a rehearsal and has no room for it. */
export async function rehearsalFindings(cluster: ResolvedCluster, shape: Shape): Promise<Finding[]> {
  const seen = (await diskUsage(cluster)).full.join('\n') || (await unseenLack(cluster.id));
  return seen && !(await passedIn(cluster.id, shape, await serverOf(cluster))) ? [noSpace(seen)] : [];
}
