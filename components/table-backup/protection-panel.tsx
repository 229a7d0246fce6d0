'use client';

import { Badge, type Tone } from '@/components/ui/badge';
import { EmptyState, Panel } from '@/components/ui/panel';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { useT } from '@/lib/i18n/client';
import type { DatabaseRow, ProtectionView } from '@/lib/protection/view';
import type { Text } from '@/lib/text';

/** Returns a database's most serious state. */
function stateOf(row: DatabaseRow): [Tone, Text] {
  if (!row.exists) return ['stopped', { en: 'dropped, still restorable', zh: '已删除，仍可恢复' }];
  if (row.policies.length === 0) return ['failed', { en: 'no policy', zh: '没有策略' }];
  if (row.backupOverdue) return ['failed', { en: 'backup overdue', zh: '备份逾期' }];
  if (!row.lastBackupAt) return ['attention', { en: 'not backed up yet', zh: '尚未备份' }];
  if (row.uncovered.length > 0) return ['attention', { en: 'some tables not covered', zh: '部分表未覆盖' }];
  if (row.drillOverdue) return ['attention', { en: 'drill overdue', zh: '演练逾期' }];
  return [
    'running',
    row.lastDrillAt
      ? { en: 'backed up and tested', zh: '已备份并通过演练' }
      : { en: 'backed up', zh: '已备份' },
  ];
}

function Row({ row }: { row: DatabaseRow }) {
  const t = useT();
  const [tone, text] = stateOf(row);
  const age = (at: number | undefined) =>
    at ? <Time at={at} /> : <span className="text-muted">{t({ en: 'never', zh: '从未' })}</span>;
  const left = `${row.uncovered.slice(0, 10).join(', ')}${row.uncovered.length > 10 ? '…' : ''}`;
  return (
    <tr>
      <Td className="font-mono text-[13px]">{row.path}</Td>
      <Td>
        <Badge tone={tone}>{t(text)}</Badge>
      </Td>
      <Td>{age(row.lastBackupAt)}</Td>
      <Td>{age(row.lastDrillAt)}</Td>
      <Td>
        {row.policies.join(', ') || '–'}
        {row.policies.length > 0 && left ? (
          <div className="text-[13px] text-muted">
            {t({ en: `Not covered: ${left}`, zh: `未覆盖：${left}` })}
          </div>
        ) : null}
      </Td>
    </tr>
  );
}

/** For each database, the age of its last backup and of its last successful drill. */
export function ProtectionPanel({
  databases,
  checkedAt,
  current,
}: Pick<ProtectionView, 'databases' | 'checkedAt' | 'current'>) {
  const t = useT();
  const stale = !current && checkedAt && (
    <span className="text-[13px] text-muted">
      {t({
        en: 'Time when Deck last read the cluster’s list of databases: ',
        zh: '数据库列表上次读取时间：',
      })}
      <Time at={checkedAt} />
    </span>
  );
  const none = checkedAt
    ? { en: 'The cluster has no database with tables', zh: '集群中没有包含表的数据库' }
    : {
        en: 'Deck cannot list the databases. Check that a data node is running.',
        zh: '无法列出数据库，请确认有数据节点正在运行。',
      };
  return (
    <Panel title={t({ en: 'Databases', zh: '数据库' })} actions={stale || undefined}>
      {/* Without the cluster's own list, every database of a restore point would look dropped. */}
      {databases.length === 0 || !checkedAt ? (
        <EmptyState title={t(none)} />
      ) : (
        <Table
          label={t({ en: 'Backup status by database', zh: '数据库保护状态' })}
          heads={[
            t({ en: 'Database', zh: '数据库' }),
            t({ en: 'State', zh: '状态' }),
            t({ en: 'Last backup', zh: '上次备份' }),
            t({ en: 'Last successful drill', zh: '上次成功演练' }),
            t({ en: 'Policies', zh: '策略' }),
          ]}
        >
          {databases.map((row) => (
            <Row key={row.path} row={row} />
          ))}
        </Table>
      )}
    </Panel>
  );
}
