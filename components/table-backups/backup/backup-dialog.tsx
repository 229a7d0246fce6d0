'use client';

import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { Table, Td } from '@/components/ui/table';
import { formatBytes, formatDuration } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import type { BackupReview } from '@/lib/table-backups/backup/operation';

export function Estimate({ databases, destination, neededBytes, freeBytes }: BackupReview) {
  const t = useT();
  if (databases.length === 0) return null;
  const needed = formatBytes(neededBytes);
  const free = formatBytes(freeBytes);
  return (
    <div className="flex flex-col gap-2">
      <Table
        label={t({ en: 'Estimate', zh: '预估' })}
        heads={[
          t({ en: 'Database', zh: '数据库' }),
          t({ en: 'Tables', zh: '表' }),
          t({ en: 'Partitions', zh: '分区' }),
          t({ en: 'Size', zh: '大小' }),
          t({ en: 'Minimum to copy', zh: '至少需复制' }),
          t({ en: 'Batch lock', zh: '每批锁定' }),
          t({ en: 'Final lock', zh: '收尾锁定' }),
        ]}
      >
        {databases.map(
          ({ path, tables, partitions, bytes, copyBytes, batchLockMs, finalLockMs, measured }) => {
            const batch = formatDuration(batchLockMs);
            const final = formatDuration(finalLockMs);
            return (
              <tr key={path}>
                <Td className="font-mono text-sm">{path}</Td>
                <Td>{tables}</Td>
                <Td>{partitions.toLocaleString('en')}</Td>
                <Td>{formatBytes(bytes)}</Td>
                <Td>{formatBytes(copyBytes)}</Td>
                <Td>{t({ en: `about ${batch}`, zh: `约 ${batch}` })}</Td>
                <Td>
                  {t(
                    measured
                      ? { en: `${final} last time`, zh: `上次 ${final}` }
                      : { en: `about ${final}`, zh: `约 ${final}` },
                  )}
                </Td>
              </tr>
            );
          },
        )}
      </Table>
      <p>
        {t({
          en: `The backup needs at least ${needed} of disk space in ${destination}, which has ${free} free.`,
          zh: `本次备份要求 ${destination} 至少有 ${needed} 可用空间，当前可用 ${free}。`,
        })}
      </p>
    </div>
  );
}

interface Props {
  clusterId: string;
  policyId: string;
  name: string;
  onClose: () => void;
}

export default function BackupDialog({ clusterId, policyId, name, onClose }: Props) {
  const t = useT();
  return (
    <OperationDialog
      kind="table-backup"
      input={{ clusterId, policyId }}
      title={t({ en: `Back up now: ${name}`, zh: `立即备份：${name}` })}
      verb={{ en: 'Start backup', zh: '开始备份' }}
      onClose={onClose}
    >
      {(shown) => <Estimate {...shown} />}
    </OperationDialog>
  );
}
