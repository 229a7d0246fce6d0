'use client';

import { Badge, type Tone } from '@/components/ui/badge';
import { EmptyState, Panel } from '@/components/ui/panel';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { OffsiteCondition } from '@/lib/table-backups/policies/tables';
import type { DatabaseRow, ProtectionView } from '@/lib/table-backups/policies/view';
import { VerdictBadge } from './verdict-badge';

const offsiteStates: Record<OffsiteCondition, [Tone, Text]> = {
  damaged: ['failed', { en: 'damaged', zh: '已损坏' }],
  unreachable: ['attention', { en: 'unreachable', zh: '无法访问' }],
  'same-host': ['attention', { en: 'on the cluster’s own host', zh: '位于本集群主机' }],
  missing: ['attention', { en: 'no copy yet', zh: '尚无副本' }],
  behind: ['attention', { en: 'behind', zh: '滞后' }],
  expired: ['attention', { en: 'not verified recently', zh: '近期未校验' }],
  verified: ['running', { en: 'up to date', zh: '已是最新' }],
};

/** Names some of a database's tables, if there are any. */
function Tables({ label, names }: { label: Text; names: string[] }) {
  const t = useT();
  if (names.length === 0) return null;
  return (
    <div className="text-[13px] text-muted">
      {t(label)}
      {`${names.slice(0, 10).join(', ')}${names.length > 10 ? '…' : ''}`}
    </div>
  );
}

function Row({ row }: { row: DatabaseRow }) {
  const t = useT();
  const age = (at: number | undefined) =>
    at ? <Time at={at} /> : <span className="text-muted">{t({ en: 'never', zh: '从未' })}</span>;
  const offsite = row.offsite && offsiteStates[row.offsite];
  return (
    <tr>
      <Td className="font-mono text-[13px]">{row.path}</Td>
      <Td>
        <VerdictBadge verdict={row.verdict} />
        <Tables label={{ en: 'Damaged: ', zh: '已损坏：' }} names={row.damaged} />
        <Tables label={{ en: 'In no backup: ', zh: '不在任何备份中：' }} names={row.notBackedUp} />
      </Td>
      <Td>{age(row.lastBackupAt)}</Td>
      <Td>{row.exists ? age(row.verifiedAt) : '–'}</Td>
      <Td>{age(row.lastDrillAt)}</Td>
      <Td>{offsite ? <Badge tone={offsite[0]}>{t(offsite[1])}</Badge> : '–'}</Td>
      <Td>
        {row.policies.join(', ') || '–'}
        <Tables
          label={{ en: 'Not covered: ', zh: '未覆盖：' }}
          names={row.policies.length > 0 ? row.uncovered : []}
        />
      </Td>
    </tr>
  );
}

/** Each database with the state of its worst table, and the dates behind that state. */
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
            t({ en: 'Verified', zh: '上次校验' }),
            t({ en: 'Last successful drill', zh: '上次成功演练' }),
            t({ en: 'Off-site copy', zh: '异地副本' }),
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
