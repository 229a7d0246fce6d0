// DolphinDB takes no lock while it overwrites a partition, so Deck watches the table's version for writers.
import { setTimeout as delay } from 'node:timers/promises';
import { isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { TableName } from '@/lib/protocols/dolphindb/tables';
import type { ActionContext } from '@/lib/runs/action';
import { requireAccepted } from '@/lib/runs/rules';
import type { PartitionArgs } from './args';
import { type PartitionState, tableState, wholeOf } from './table-state';

const WATCH_MS = 2000;

const beingWritten = ({ database, name }: TableName): Finding =>
  finding.error('RESTORE-BEING-WRITTEN', {
    en: `A client is writing to ${database}/${name}. A row that reaches a partition while DolphinDB overwrites it can be lost without notice.`,
    zh: `有客户端正在向 ${database}/${name} 写入。DolphinDB 覆盖某个分区期间，写入该分区的数据可能丢失且无法察觉。`,
    accept: 'read',
    remedy: {
      en: 'Stop the clients that write to this table, then review or resume the restore again. Confirm only if they write to other partitions than those that you restore.',
      zh: '请停止向该表写入的客户端，然后重新预览或继续执行恢复。只有确定它们不会写入要恢复的分区时，才可确认。',
    },
  });

const stateOf = async ({ clusterId }: ActionContext, table: TableName): Promise<PartitionState> =>
  wholeOf(await tableState(clusterId, table, 0));

export const versionOf = async (ctx: ActionContext, table: TableName): Promise<string> =>
  (await stateOf(ctx, table)).version;

async function isWrittenSince(ctx: ActionContext, table: TableName, version?: string): Promise<boolean> {
  const now = await stateOf(ctx, table);
  return now.isWritten || (version !== undefined && now.version !== version);
}

/** Watches the table for a moment, for a review or a resume. Other checks report a table that cannot be read. */
export async function writerFindings(ctx: ActionContext, { target }: PartitionArgs): Promise<Finding[]> {
  try {
    const first = await stateOf(ctx, target);
    if (first.isWritten) return [beingWritten(target)];
    await delay(WATCH_MS, undefined, { signal: ctx.signal });
    return (await isWrittenSince(ctx, target, first.version)) ? [beingWritten(target)] : [];
  } catch (error) {
    if (!isAppError(error)) throw error;
    return [];
  }
}

/** Halts the run for a write that Deck has seen, unless the user has accepted writers. */
export const requireWritersAccepted = (ctx: ActionContext, table: TableName): Promise<void> =>
  requireAccepted(ctx.runId, [beingWritten(table)]);

/** Like `requireWritersAccepted`, if the table has an open transaction or no longer has this version. */
export async function requireQuiet(ctx: ActionContext, table: TableName, version?: string): Promise<void> {
  if (await isWrittenSince(ctx, table, version)) await requireWritersAccepted(ctx, table);
}
