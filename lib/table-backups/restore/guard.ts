import { setTimeout as delay } from 'node:timers/promises';
import { refusalOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { unseenNodeFindings } from '@/lib/operations/replicas/health/unseen-nodes';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { isReplicated } from '@/lib/protocols/dolphindb/table-restore';
import type { TableName } from '@/lib/protocols/dolphindb/tables';
import type { ActionContext } from '@/lib/runs/action';
import { type TableState, tableState } from './table-state';

/** The leader needs a moment to list a node that has just started. */
const SETTLE_MS = 10_000;

export const replicated = (database: string): Finding =>
  finding.error('RESTORE-REPLICATED', {
    en: `${database} is replicated asynchronously to another cluster. DolphinDB does not replicate restores, but it does replicate renames and drops, so the slave cluster could lose its table.`,
    zh: `${database} 已开启集群间异步复制。DolphinDB 不复制恢复操作，却会复制表的重命名和删除，从集群可能因此丢失该表。`,
    remedy: {
      en: `Restore into a new database. To replace the data instead, stop all writers and wait until the slave has caught up. Run setDatabaseForClusterReplication(database("${database}"), false) on a data node of the master. Restore both clusters from the same restore point, then turn replication on again before you start the writers.`,
      zh: `请恢复到新的数据库。如需替换现有数据，请先停止所有写入并等待从集群追平，在主集群的数据节点上执行 setDatabaseForClusterReplication(database("${database}"), false)，用同一个恢复点分别恢复两个集群，重新开启异步复制后再恢复写入。`,
    },
  });

/** Throws RESTORE-REPLICATED. Replication may have been turned on since the review. */
export async function requireUnreplicated(session: DdbSession, database: string): Promise<void> {
  if (await isReplicated(session, database)) throw refusalOf([replicated(database)]);
}

/**
 * Returns a table's state as `tableState` does, but only if Deck sees every data node. Every step calls it just before
 * it overwrites, renames away or drops data. Throws DATA-NODE-UNKNOWN and DATA-NODE-SILENT.
 */
export async function certainState(
  ctx: ActionContext,
  table: TableName,
  levels: number,
  only?: string,
): Promise<TableState> {
  const until = performance.now() + SETTLE_MS;
  for (;;) {
    const isLast = performance.now() > until;
    const state = await tableState(ctx.clusterId, table, levels, only);
    const blockers = unseenNodeFindings(state.unseen);
    if (blockers.length === 0) return state;
    if (state.unseen.unknown.length > 0 || isLast) throw refusalOf(blockers);
    await delay(1000, undefined, { signal: ctx.signal });
  }
}
