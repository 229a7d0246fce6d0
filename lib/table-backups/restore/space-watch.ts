import 'server-only';
import { setTimeout as delay } from 'node:timers/promises';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { AppError, asCannotTell, isAppError } from '@/lib/core/errors/errors';
import { type CannotTell, isCannotTell } from '@/lib/core/findings/cannot-tell';
import { formatBytes } from '@/lib/core/format/units';
import { onStorageLeader, storageOf } from '@/lib/operations/replicas/health/snapshot';
import { clusterPerf } from '@/lib/protocols/dolphindb/perf';
import type { ActionContext } from '@/lib/runs/action';
import { disksOf, type NodeDisk, reserveOf } from './space';

const WATCH_MS = 1000;

function nodeDiskFull(disk: NodeDisk, seen?: string): AppError {
  const { alias, host } = disk;
  const free = formatBytes(disk.freeBytes);
  const reserve = formatBytes(reserveOf(disk));
  return new AppError('RESTORE-NODE-DISK', {
    en: `Deck stopped because the disk of ${alias} on ${host} had only ${free} free. Deck leaves ${reserve} for writes to live tables.`,
    zh: `${host} 上 ${alias} 的磁盘仅剩 ${free}，Deck 已停止操作。Deck 需为在用表的写入预留 ${reserve}。`,
    seen,
    remedy: {
      en: 'Free up space on that disk, then resume the run. Backups → Restore points lists the tables that restores have left.',
      zh: '请释放该磁盘的空间，然后继续执行该任务。恢复留下的表列在“备份 → 恢复点”页。',
      targets: ['page restore-points'],
    },
  });
}

/** Returns the node with the least space below its reserve. A leader that does not respond must not fail the step. */
async function fullNode(clusterId: string): Promise<NodeDisk | CannotTell | undefined> {
  try {
    const storage = storageOf(await resolveCluster(clusterId));
    const disks = disksOf(await onStorageLeader(storage, (session) => clusterPerf(session)));
    return disks
      .filter((disk) => disk.freeBytes < reserveOf(disk))
      .sort((a, b) => a.freeBytes - b.freeBytes)[0];
  } catch (error) {
    if (!isAppError(error)) throw error;
    return asCannotTell(error);
  }
}

/** The server's error does not say whose disk is full, and the leader's metrics lag a little. */
async function named(ctx: ActionContext, error: AppError): Promise<AppError> {
  for (let tries = 0; tries < 3; tries++) {
    if (tries > 0) await delay(WATCH_MS, undefined, { signal: ctx.signal });
    const disk = await fullNode(ctx.clusterId);
    if (disk && !isCannotTell(disk)) return nodeDiskFull(disk, error.detail.seen);
  }
  return error;
}

/**
 * Runs `work`, and aborts it when a data node's disk falls below its reserve. After that or a full disk, `cleanUp` frees
 * what the work has written. Throws RESTORE-NODE-DISK.
 */
export async function watchingDisks<T>(
  ctx: ActionContext,
  work: (watched: ActionContext) => Promise<T>,
  cleanUp?: () => Promise<void>,
): Promise<T> {
  const full = new AbortController();
  const done = new AbortController();
  let hasWarned = false;
  const check = async () => {
    const disk = await fullNode(ctx.clusterId);
    if (!isCannotTell(disk)) return disk && full.abort(nodeDiskFull(disk));
    if (hasWarned) return;
    hasWarned = true;
    const { en, zh } = disk.because;
    ctx.log(
      {
        en: `Deck could not check the data nodes’ free space, and keeps trying. ${en}`,
        zh: `Deck 未能检查数据节点的可用空间，将继续尝试。${zh}`,
      },
      'err',
    );
  };
  const watch = async () => {
    while (!full.signal.aborted) await delay(WATCH_MS, undefined, { signal: done.signal }).then(check);
  };
  try {
    await check();
    full.signal.throwIfAborted();
    watch().catch((error: unknown) => done.signal.aborted || full.abort(error));
    return await work({ ...ctx, signal: AbortSignal.any([ctx.signal, full.signal]) });
  } catch (error) {
    done.abort();
    const isFull = isAppError(error) && error.code === 'SERVER-JOB-DISK-FULL';
    if (ctx.signal.aborted || !(isFull || full.signal.aborted)) throw error;
    const failure: unknown = isFull ? await named(ctx, error) : full.signal.reason;
    await cleanUp?.().catch(() =>
      ctx.log({ en: 'Deck could not remove its temporary data.', zh: 'Deck 未能删除临时数据。' }, 'err'),
    );
    throw failure;
  } finally {
    done.abort();
  }
}
