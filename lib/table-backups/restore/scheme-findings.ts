import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { PartitionLevel } from '@/lib/protocols/dolphindb/partition-scheme';
import type { DatabaseFacts } from '@/lib/protocols/dolphindb/table-restore';
import type { ManifestTable } from '@/lib/table-backups/restore-points/manifest';

const show = ({ type, partitionSchema, size }: PartitionLevel): string =>
  `${type} ${partitionSchema.slice(0, 8).join(' ')}${size > 8 ? ` … (${size})` : ''}`;

/** VALUE levels may differ in their values. Every other kind must be identical. */
function levelDiffers(live: PartitionLevel, saved: PartitionLevel): boolean {
  const types = [live.partitionColumnType, saved.partitionColumnType];
  if (!types.includes(undefined) && types[0] !== types[1]) return true;
  const entries = ({ partitionSchema, size }: PartitionLevel) => JSON.stringify([size, partitionSchema]);
  return live.type !== saved.type || (live.type !== 'VALUE' && entries(live) !== entries(saved));
}

function difference(live: DatabaseFacts, table: ManifestTable, saved?: PartitionLevel[]): string | undefined {
  const types = table.partitionedBy.map(({ scheme }) => scheme).join('+');
  const liveTypes = live.scheme.map(({ type }) => type).join('+');
  if (live.engine !== table.engine || (types && types !== liveTypes))
    return `${live.engine} ${liveTypes} ≠ ${table.engine} ${types}`;
  // A dimension table does not use the scheme.
  if (!types) return undefined;
  return live.scheme.flatMap((level, i) => {
    const other = saved?.[i];
    if (!other || !levelDiffers(level, other)) return [];
    const keys = show(level) === show(other) ? ' (data type of the keys or later entries)' : '';
    return `${show(level)} ≠ ${show(other)}${keys}`;
  })[0];
}

/** The manual asks for a target that has all values of the backup, and does not say whether a restore adds them. */
function missingValues(path: string, live: PartitionLevel[], saved: PartitionLevel[]): Finding | undefined {
  const missing = live.flatMap(({ type, partitionSchema, size }, i) => {
    if (type !== 'VALUE' || size > partitionSchema.length) return [];
    const present = new Set(partitionSchema);
    return saved[i]?.partitionSchema.filter((value) => !present.has(value)) ?? [];
  });
  if (missing.length === 0) return undefined;
  return finding.info('RESTORE-SCHEME-VALUES', {
    en: `The partition scheme of ${path} lacks values that the backup has. DolphinDB may refuse to restore those partitions.`,
    zh: `${path} 的分区方案缺少备份中的部分分区值，DolphinDB 可能拒绝恢复这些分区。`,
    seen: missing.slice(0, 20).join(' '),
    remedy: {
      en: 'Add them with addValuePartitions first, or restore into a new database.',
      zh: '请先用 addValuePartitions 添加这些值，或恢复到新的数据库。',
    },
  });
}

/** Compares an existing target database with a table's backup. `saved` is absent in older restore points. */
export function schemeFinding(
  path: string,
  live: DatabaseFacts,
  table: ManifestTable,
  saved?: PartitionLevel[],
): Finding | undefined {
  const seen = difference(live, table, saved);
  if (seen)
    return finding.error('RESTORE-SCHEME', {
      en: `${path} has a different storage engine or partition scheme from the backup.`,
      zh: `${path} 的存储引擎或分区方案与备份不一致。`,
      seen,
      remedy: { en: 'Restore into a new database.', zh: '请恢复到新的数据库。' },
    });
  if (saved && table.partitionedBy.length > 0) return missingValues(path, live.scheme, saved);
  if (table.partitionedBy.every(({ scheme }) => scheme === 'VALUE')) return undefined;
  return finding.warning('RESTORE-SCHEME-UNKNOWN', {
    en: `This restore point does not record hash buckets, range bounds or lists, so Deck cannot compare them with those of ${path}. If they differ, queries can miss restored rows.`,
    zh: `该恢复点未记录哈希桶数、范围边界和列表，Deck 无法与 ${path} 比对。若两者不一致，查询可能遗漏恢复的数据。`,
    remedy: {
      en: 'If the database was recreated or its scheme has changed since the backup, restore into a new database.',
      zh: '若该数据库在备份之后重建过或修改过分区方案，请恢复到新的数据库。',
    },
  });
}
