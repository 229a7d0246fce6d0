'use client';

import { Badge } from '@/components/ui/badge';
import { Table, Td } from '@/components/ui/table';
import { grouped } from '@/lib/core/format/exact';
import { formatBytes } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import type { RestorePreview as Preview, RestoreLine } from '@/lib/table-backups/restore/operation';

function Effect({ line: { replaces, addsPartitions, liveRows, keptAs } }: { line: RestoreLine }) {
  const t = useT();
  if (addsPartitions) return <Badge>{t({ en: 'adds partitions', zh: '添加分区' })}</Badge>;
  if (!replaces) return <Badge>{t({ en: 'new table', zh: '新建表' })}</Badge>;
  const rows = liveRows === undefined ? undefined : grouped(liveRows);
  const text = rows
    ? { en: `replaces ${rows} ${liveRows === 1 ? 'row' : 'rows'}`, zh: `替换现有的 ${rows} 行` }
    : { en: 'replaces the live table', zh: '替换在用的表' };
  return (
    <>
      <Badge tone="attention">{t(text)}</Badge>
      {keptAs ? (
        <span className="block text-sm text-muted">
          {t({ en: 'kept as ', zh: '保留为 ' })}
          <span className="break-all font-mono">{keptAs}</span>
        </span>
      ) : null}
    </>
  );
}

/** What each table will hold, and what that replaces. */
export function RestorePreview({ lines, nodeAlias, directory }: Preview) {
  const t = useT();
  if (lines.length === 0) return null;
  return (
    <div className="flex flex-col gap-1">
      <div className="max-h-64 overflow-y-auto rounded border border-line">
        <Table
          label={t({ en: 'Tables to restore', zh: '待恢复的表' })}
          heads={[
            t({ en: 'Restored as', zh: '恢复为' }),
            t({ en: 'Partitions', zh: '分区数' }),
            t({ en: 'Rows', zh: '行数' }),
            t({ en: 'Size', zh: '大小' }),
            t({ en: 'Effect', zh: '影响' }),
          ]}
        >
          {lines.map((line) => (
            <tr key={line.target}>
              <Td className="break-all font-mono text-sm">{line.target}</Td>
              <Td>{grouped(line.partitions)}</Td>
              <Td>{grouped(line.rows)}</Td>
              <Td className="whitespace-nowrap">{formatBytes(line.bytes)}</Td>
              <Td>
                <Effect line={line} />
              </Td>
            </tr>
          ))}
        </Table>
      </div>
      <p className="text-sm text-muted">
        {t({
          en: `Deck temporarily copies the backup files to ${directory}, and node ${nodeAlias} restores the tables from that copy. Other tables are not changed.`,
          zh: `节点 ${nodeAlias} 将使用临时复制到 ${directory} 的备份文件恢复这些表，其他表不受影响。`,
        })}
      </p>
    </div>
  );
}
