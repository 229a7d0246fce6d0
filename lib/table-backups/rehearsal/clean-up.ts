import 'server-only';
import { storedRehearsal, updateRehearsal } from '@/lib/cluster/compatibility/check';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { shell } from '@/lib/core/commands/quote';
import { sha256 } from '@/lib/core/hashes/sha256';
import { logger } from '@/lib/core/logger';
import { noteFault } from '@/lib/core/scheduler/faults';
import { singleton } from '@/lib/core/singleton';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { storageOf } from '@/lib/operations/replicas/health/snapshot';
import { requireAllDataNodes } from '@/lib/operations/replicas/health/unseen-nodes';
import { about, scheduleActor, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { isHeld } from '@/lib/platform/settings/restore-hold';
import { databaseTree } from '@/lib/protocols/dolphindb/database-tree';
import { dropDatabase } from '@/lib/protocols/dolphindb/table-restore';
import { MINUTE } from '@/lib/runs/steps';
import { activeStatuses } from '@/lib/runs/transitions';
import { onRestoreNode } from '@/lib/table-backups/restore/source';
import { isScratchDatabase } from '@/lib/table-backups/restore-points/selection';

/** Keeps the periodic clean-up away from a rehearsal that is running. */
export const withLock = singleton('rehearsal-turns', keyedMutex);

/** Deck deletes only directories with this name. */
const SCRATCH_DIR = /^\/(?:[^\n]*\/)?deck-rehearsal-[0-9a-f]{8}$/;

export const scratchDirIn = (directory: string, clusterId: string): string =>
  `${directory.replace(/\/+$/, '')}/deck-rehearsal-${sha256(clusterId).slice(0, 8)}`;

/** Removes the databases and files of the last rehearsal, if any are left. Call it inside `withLock`. Throws as `requireAllDataNodes`. */
export async function removeScratch(clusterId: string): Promise<void> {
  const scratch = (await storedRehearsal(clusterId))?.scratch;
  if (!scratch) return;
  const storage = storageOf(await resolveCluster(clusterId));
  // The files first, because they may be what has filled a disk.
  if (SCRATCH_DIR.test(scratch.dir) && (await db().host.count({ where: { id: scratch.hostId } })) > 0)
    await withHost(scratch.hostId, (conn) => conn.exec(shell`rm -rf ${scratch.dir}`, { timeoutMs: MINUTE }));
  await requireAllDataNodes(storage);
  const [node] = storage.dataNodes;
  if (node)
    await onRestoreNode(clusterId, node, async (session) => {
      for (const { path } of await databaseTree(session))
        if (isScratchDatabase(path)) await dropDatabase(session, path);
    });
  await updateRehearsal(clusterId, { scratch: undefined });
}

async function removeAndAudit({ id, name }: { id: string; name: string }): Promise<void> {
  const scratch = (await storedRehearsal(id))?.scratch;
  await removeScratch(id);
  if (scratch)
    await writeAudit(db(), scheduleActor, {
      action: 'rehearsal.clean-up',
      ...about('cluster', id, name),
      details: { dir: scratch.dir },
    });
}

/** Removes what a crash or a stopped node has left, on clusters without an active run or a freeze. */
export async function removeLeftScratch(isFrozen?: (clusterId: string) => Promise<boolean>): Promise<void> {
  const idle = await db().cluster.findMany({
    where: {
      deployedAt: { not: null },
      compatibility: { isNot: null },
      runs: { none: { status: { in: activeStatuses } } },
    },
    select: { id: true, name: true },
    orderBy: { id: 'asc' },
  });
  for (const { id: clusterId, name } of idle)
    if (
      (await storedRehearsal(clusterId))?.scratch &&
      !(await isHeld('clean-up', clusterId)) &&
      !(await isFrozen?.(clusterId))
    )
      await withLock(clusterId, () => removeAndAudit({ id: clusterId, name })).catch((err: unknown) => {
        noteFault(err);
        logger().debug({ err, clusterId }, 'cannot remove the scratch data of a rehearsal');
      });
}
