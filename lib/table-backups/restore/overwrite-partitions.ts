import { AppError } from '@/lib/core/errors/errors';
import { restorePartitionCall } from '@/lib/protocols/dolphindb/table-restore';
import { certainState, requireUnreplicated } from './guard';
import { checkCopies, mayOverwrite, type PartitionWork, saveChanged } from './save-partitions';
import { partitionIn, tableState } from './table-state';
import { expectedRows, rowsFit } from './verify-rows';
import { requireQuiet, requireWritersAccepted } from './writers';

/** Each one adds a kept table. */
const MAX_SAVES = 2;
const WATCH_MS = 500;

const stillWritten = ({ args: { target } }: PartitionWork, path: string): AppError =>
  new AppError('RESTORE-WRITERS', {
    en: `The partition ${path} of ${target.database}/${target.name} keeps changing, so Deck stopped the restore. The run’s log names the tables that hold the data overwritten so far.`,
    zh: `${target.database}/${target.name} 的分区 ${path} 持续发生变化，Deck 已停止恢复。此前被覆盖的数据所在的表见任务日志。`,
    remedy: {
      en: 'Stop the clients that write to the selected partitions, then resume the run. Deck saves the new rows before it overwrites them.',
      zh: '请停止向所选分区写入的客户端，然后继续执行该任务。Deck 会先保存新写入的数据，再覆盖分区。',
    },
  });

const writeLost = ({ args: { target } }: PartitionWork, path: string): AppError =>
  new AppError('RESTORE-WRITE-LOST', {
    en: `A client wrote to the partition ${path} of ${target.database}/${target.name} while DolphinDB was overwriting it. That write may be lost.`,
    zh: `DolphinDB 覆盖 ${target.database}/${target.name} 的分区 ${path} 期间，有客户端向该分区写入了数据，这次写入可能已丢失。`,
    remedy: {
      en: 'Stop the client and resume the run. After the run, check the client’s latest rows and write the missing ones again.',
      zh: '请停止该客户端并继续执行该任务。任务结束后，请核对该客户端最近写入的数据，并补写缺失的部分。',
    },
  });

/** Ends a job whose partition has changed. */
class Changed extends Error {
  constructor(readonly duringJob: boolean) {
    super('the partition has changed');
  }
}

/** Returns false if the partition needs to be saved and overwritten again. */
async function overwrite(work: PartitionWork, path: string, rows: number): Promise<boolean> {
  const { ctx, link, args, journal, levels, rule } = work;
  const { target, workspace: resource } = args;
  const from = { dir: work.dir, database: args.database, name: args.table };
  let watched = 0;
  const beforeSubmit = async () => {
    await link.ask((session) => requireUnreplicated(session, target.database));
    if (!mayOverwrite(work, path, await certainState(ctx, target, levels, path))) throw new Changed(false);
    watched = performance.now();
  };
  // The job may wait in the server's queue, and it takes no lock.
  const watch = async () => {
    if (performance.now() - watched < WATCH_MS) return;
    const state = await tableState(ctx.clusterId, target, levels, path);
    const now = partitionIn(state, path);
    watched = performance.now();
    const isUnclear = state.unseen.silent.length > 0 || now.isWritten || now.rows === 0;
    if (!isUnclear && !mayOverwrite(work, path, state) && !rowsFit(rule, rows, now)) throw new Changed(true);
  };
  let wasWritten = false;
  try {
    await link.runJob({ call: restorePartitionCall(from, path, target), resource, beforeSubmit }, watch);
  } catch (error) {
    if (!(error instanceof Changed)) throw error;
    if (!error.duringJob) return false;
    await link.endJobs(resource);
    wasWritten = true;
  }
  if (!rowsFit(rule, rows, partitionIn(await certainState(ctx, target, levels, path), path))) return false;
  await journal.add({ restored: path });
  if (wasWritten) throw writeLost(work, path);
  return true;
}

/**
 * Overwrites each partition once, and only in a state that is saved or that the user chose to discard. Rows written to a
 * partition after that stay in the live table. Throws RESTORE-BEING-WRITTEN, RESTORE-WRITERS and RESTORE-WRITE-LOST.
 */
export async function overwritePartitions(work: PartitionWork): Promise<void> {
  const { ctx, args, journal } = work;
  const expected = expectedRows(work.table);
  await checkCopies(work);
  await saveChanged(work);
  const { watched } = journal;
  // It counts once, so that a resume goes on when the writer has stopped.
  await journal.add({ watched: null });
  await requireQuiet(ctx, args.target, watched);
  let saves = 0;
  for (const [i, path] of args.partitions.entries()) {
    while (!journal.restored.has(path) && !(await overwrite(work, path, expected.get(path) ?? 0))) {
      await requireWritersAccepted(ctx, args.target);
      if (++saves > MAX_SAVES) throw stillWritten(work, path);
      ctx.log({
        en: `A client wrote to ${path} during the restore. Deck saves the partition again before it overwrites it.`,
        zh: `恢复期间有客户端向 ${path} 写入了数据。Deck 将重新保存该分区，然后再覆盖。`,
      });
      await saveChanged(work);
    }
    ctx.progress(i + 1, args.partitions.length, 'chunks');
  }
}
