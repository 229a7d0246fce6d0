// Which restored rows a retention policy deletes. Pure.
import { type RetentionFate, retentionFate } from '@/lib/cluster/time-partitions/expiry';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { counted } from '@/lib/core/text';
import type { WallTime } from '@/lib/protocols/dolphindb/listing';
import type { RetentionPolicy } from '@/lib/protocols/dolphindb/retention';
import { some } from '@/lib/table-backups/backup/names';
import type { ManifestTable } from '@/lib/table-backups/restore-points/manifest';
import { total } from '../select';
import { sentences } from './gaps';

/** The time that a restore may take. */
const RESTORE_MS = 24 * 3_600_000;

/** A database that tables are restored into, with the policy that it will have. */
export interface Expiring {
  database: string;
  policy: RetentionPolicy;
  tables: ManifestTable[];
}

export function expiryFindings(all: Expiring[], now: WallTime): Finding[] {
  const withFate = (wanted: RetentionFate) =>
    all.flatMap(({ database, policy, tables }) => {
      const partitions = tables
        .flatMap((table) => (table.partitionedBy.length > 0 ? table.partitions : []))
        .filter(({ path, rows }) => rows > 0 && retentionFate(path, policy, now, RESTORE_MS) === wanted);
      const paths = [...new Set(partitions.map(({ path }) => path.slice(1)))].sort();
      const seen = `${database} (retentionHours=${policy.hours}): ${some(paths)}`;
      return paths.length > 0 ? { database, hours: policy.hours, rows: total(partitions, 'rows'), seen } : [];
    });
  const deleted = withFate('deleted');
  const unknown = withFate('unknown');
  const overlooked = withFate('overlooked');
  const atRisk = [...deleted, ...unknown];
  return [
    atRisk.length > 0 &&
      finding.warning('RESTORE-RETENTION', {
        ...sentences([
          ...deleted.map(({ database, hours, rows }) => ({
            en: `${database} keeps data for ${counted(hours, 'hour')}, so DolphinDB will soon delete ${counted(rows, 'restored row')} again.`,
            zh: `${database} 的数据只保留 ${hours} 小时，恢复的数据中有 ${rows} 行很快会被 DolphinDB 再次删除。`,
          })),
          ...unknown.map(({ database, hours, rows }) => ({
            en: `${database} keeps data for ${counted(hours, 'hour')}. Deck cannot tell the age of ${counted(rows, 'restored row')}, which DolphinDB may delete again.`,
            zh: `${database} 的数据只保留 ${hours} 小时。Deck 无法判断其中 ${rows} 行的时间，这些数据恢复后可能被 DolphinDB 再次删除。`,
          })),
        ]),
        why: {
          en: 'A retention policy goes by each partition’s date, not by when it was written. A database that a restore creates is expected to get the policy of its backup.',
          zh: '数据保留策略依据的是分区的日期，而不是写入时间。恢复时新建的数据库预计会沿用备份时的策略。',
        },
        seen: atRisk.map(({ seen }) => seen).join('\n'),
        covers: [...new Set(atRisk.map(({ database }) => database))],
        accept: 'read',
        remedy: {
          en: 'To keep these rows, first lengthen the retention with the operation set-retention, or restore into a database that you have created with the same scheme and no policy. If the database does not exist yet, lengthen its retention as soon as it is back.',
          zh: '如需保留这些数据，请先用 set-retention 操作延长保留时间，或恢复到自行创建的、分区方案相同且没有保留策略的数据库。如果数据库尚不存在，请在恢复后立即延长其保留时间。',
          targets: ['operation set-retention'],
        },
      }),
    overlooked.length > 0 &&
      finding.warning('RESTORE-RETENTION-OVERDUE', {
        ...sentences(
          overlooked.map(({ database, hours, rows }) => ({
            en: `${database} keeps data for ${counted(hours, 'hour')}, and this restore holds ${counted(rows, 'row')} from over ten days before that limit. According to DolphinDB’s manual, retention does not delete data that old.`,
            zh: `${database} 的数据只保留 ${hours} 小时，而本次恢复有 ${rows} 行已超过期限 10 天以上。根据 DolphinDB 文档，保留策略不会删除这么早的数据。`,
          })),
        ),
        seen: overlooked.map(({ seen }) => seen).join('\n'),
        remedy: {
          en: 'If you lengthen the retention, make it cover these partitions, or they may come within those ten days. When you no longer need them, remove them with the operation drop-partitions.',
          zh: '如需延长保留时间，请使其覆盖这些分区，否则它们可能落入这 10 天的删除范围。不再需要时，请用 drop-partitions 操作删除。',
          targets: ['operation drop-partitions'],
        },
      }),
  ].filter((each) => each !== false);
}
