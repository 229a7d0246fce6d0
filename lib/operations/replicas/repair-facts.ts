import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { findingOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { expecting } from '@/lib/core/input/rule';
import { fingerprint } from '@/lib/operations/replicas/health/diagnose';
import {
  onDataNodes,
  onStorageLeader,
  problemsIn,
  storageOf,
  takeSnapshot,
} from '@/lib/operations/replicas/health/snapshot';
import { isDestructive } from '@/lib/operations/replicas/health/texts';
import { MAX_REPAIRED, type Problem, repairKinds } from '@/lib/operations/replicas/health/types';
import { unseenNodeFindings, unseenNodes } from '@/lib/operations/replicas/health/unseen-nodes';
import { unavailable } from '@/lib/operations/scaling/place-replicas';
import { mustRun } from '@/lib/operations/scaling/replicas';
import { CHUNK_ID, localTablets } from '@/lib/protocols/dolphindb/replicas';

export const RepairInput = z.object({
  clusterId: z.string().max(64),
  repair: z.enum(repairKinds),
  chunkIds: z
    .array(
      z
        .string()
        .regex(
          CHUNK_ID,
          expecting({ en: 'a chunk id', zh: '分区块 ID' }, '3f2b8c1e-7a4d-4e9b-9c55-0d6e1f2a3b4c'),
        ),
    )
    .min(1)
    .max(MAX_REPAIRED),
  /** The data node whose replica stays, where row counts differ. */
  keep: z.string().max(200).optional(),
});
export type RepairInput = z.infer<typeof RepairInput>;

export interface RepairFacts {
  blockers: Finding[];
  /** The chunks that showed the same problem twice. */
  problems: Problem[];
  /** Data nodes without disk space for a replica. */
  full: string[];
  /** The replicas of these chunks on the nodes' disks. Only for a repair that can lose data. */
  files: { alias: string; id: string; path: string; bytes: number }[];
}

const RECHECK_MS = 1000;
const nothing = { problems: [], full: [], files: [] };

async function gather(
  cluster: ResolvedCluster,
  { repair, chunkIds: ids }: RepairInput,
): Promise<RepairFacts> {
  const storage = storageOf(cluster);
  const blockers = unseenNodeFindings(await unseenNodes(storage));
  if (blockers.length > 0) return { ...nothing, blockers };
  const first = new Set((await problemsIn(storage, await takeSnapshot(storage, ids))).map(fingerprint));
  if (first.size > 0) await sleep(RECHECK_MS);
  const snapshot = await takeSnapshot(storage, ids);
  if (snapshot.offline.length > 0) return { ...nothing, blockers: snapshot.offline.map(mustRun) };
  const problems = (await problemsIn(storage, snapshot)).filter((problem) => first.has(fingerprint(problem)));
  const { full } = await onStorageLeader(storage, (session) =>
    unavailable(session, [...snapshot.nodes.keys()]),
  );
  if (!isDestructive(repair)) return { blockers: [], problems, full, files: [] };
  const sizes = await onDataNodes(storage, [], (session) => localTablets(session, { ids, measured: true }));
  const files = [...snapshot.nodes].flatMap(([alias, { chunks }]) =>
    [...chunks].map(([id, { path }]) => ({ alias, id, path, bytes: sizes.get(alias)?.get(id)?.bytes ?? 0 })),
  );
  return { blockers: [], problems, full, files };
}

/** Examines the chunks again. A node that does not respond is a blocker, because it may hold the best replica. */
export const repairFacts = (cluster: ResolvedCluster, input: RepairInput): Promise<RepairFacts> =>
  gather(cluster, input).catch((error: unknown) => ({ ...nothing, blockers: [findingOf(error)] }));
