import 'server-only';
import type { DatedDatabase } from '@/lib/cluster/time-partitions/types';
import { AppError } from '@/lib/core/errors/errors';
import { onStorageLeader, type Storage } from '@/lib/operations/replicas/health/snapshot';
import { type PartitionLevel, partitionScheme } from '@/lib/protocols/dolphindb/partition-scheme';
import { databaseChunks } from '@/lib/protocols/dolphindb/replicas';
import { onFirstNode } from './first-node';
import type { TableDrop } from './selection';

/** Writers may add values meanwhile. A long list is cut off, so only its length can be compared. */
function hasShrunk(was: PartitionLevel, is: PartitionLevel | undefined): boolean {
  if (is?.type !== was.type || is.size < was.size) return true;
  const entries = new Set(is.partitionSchema.map(String));
  return (
    is.size === is.partitionSchema.length && was.partitionSchema.some((each) => !entries.has(String(each)))
  );
}

/** Throws DROP-MORE-GONE unless the scheme and all other chunks of `db`, as it was before the drop, are still there. */
export async function requireRestIntact(
  storage: Storage,
  db: DatedDatabase,
  tables: TableDrop[],
): Promise<void> {
  const { database } = db;
  const listed = await onStorageLeader(storage, (session) => databaseChunks(session, database));
  const scheme = await onFirstNode(storage, (session) => partitionScheme(session, database));
  const explained = new Set([
    ...listed.map(({ id }) => id),
    ...tables.flatMap(({ chunks }) => chunks.map(({ id }) => id)),
  ]);
  const gone = [
    ...db.scheme.flatMap((level, at) => (hasShrunk(level, scheme[at]) ? `partitionSchema[${at}]` : [])),
    ...db.chunks
      // A new chunk goes again if its first write is rolled back.
      .filter(({ id, state }) => !explained.has(id) && state !== 'CONSTRUCTING')
      .map(({ partition, tables: own }) => `${partition} ${own.map(({ name }) => name).join(', ')}`),
  ];
  if (gone.length === 0) return;
  throw new AppError('DROP-MORE-GONE', {
    en: `Other partitions of ${database}, or parts of its scheme, disappeared during the drop, so Deck stopped. Another client or the retention policy may have deleted them.`,
    zh: `删除期间，${database} 的其他分区或部分分区方案消失，Deck 已停止。它们可能是被其他客户端或数据保留策略删除的。`,
    seen: gone.slice(0, 50).join('\n'),
    remedy: {
      en: 'If they were deleted on purpose, resume the run. Otherwise restore them from a restore point, and do not resume.',
      zh: '若是有意删除，请继续执行该任务。否则请从恢复点恢复这些分区，不要继续执行。',
      targets: ['operation table-restore'],
    },
  });
}
