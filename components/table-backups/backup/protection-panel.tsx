'use client';

import type { ReactNode } from 'react';
import { Badge, type Tone } from '@/components/ui/badge';
import { DetailList } from '@/components/ui/detail-list';
import { OpeningRow } from '@/components/ui/opening-row';
import { EmptyState, Panel } from '@/components/ui/panel';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { groupBy } from '@/lib/core/group-by';
import { useT } from '@/lib/core/i18n/client';
import { counted, type Text } from '@/lib/core/text';
import type { OffsiteCondition } from '@/lib/table-backups/policies/tables';
import { backupWords } from '@/lib/table-backups/policies/verdict-words';
import type { DatabaseRow, ProtectionView } from '@/lib/table-backups/policies/view';
import { VerdictBadge } from './verdict-badge';

const offsiteStates: Record<OffsiteCondition, [Tone, Text]> = {
  damaged: ['failed', { en: 'damaged', zh: '已损坏' }],
  unreachable: ['attention', { en: 'unreachable', zh: '无法访问' }],
  'same-host': ['attention', { en: 'on the cluster’s own host', zh: '位于本集群主机' }],
  missing: ['attention', { en: 'no copy yet', zh: '尚无副本' }],
  behind: ['attention', { en: 'behind', zh: '滞后' }],
  expired: ['attention', { en: 'not verified recently', zh: '近期未校验' }],
  unverified: ['attention', { en: 'not verified', zh: '未校验' }],
  verified: ['running', { en: 'up to date', zh: '已是最新' }],
};

const NAMED = 10;

const some = (names: string[]): string =>
  `${names.slice(0, NAMED).join(', ')}${names.length > NAMED ? '…' : ''}`;

const heads = [
  { en: 'Database', zh: '数据库' },
  { en: 'State', zh: '状态' },
  { en: 'Last backup', zh: '上次备份' },
  { en: 'Last successful drill', zh: '上次成功演练' },
];

function Row({ row }: { row: DatabaseRow }): ReactNode {
  const t = useT();
  const age = (at: number | undefined): ReactNode =>
    at ? <Time at={at} /> : <span className="text-muted">{t({ en: 'never', zh: '从未' })}</span>;
  const offsite = row.offsite && offsiteStates[row.offsite];
  const restored = [...groupBy(row.restored, ({ pointId }) => pointId)].map(([pointId, tables]) => {
    const names = some(tables.map(({ name }) => name));
    return (
      <p key={pointId}>
        {t({
          en: `${names}: restored from restore point ${pointId}. The next backup adds the rows written since.`,
          zh: `${names}：从恢复点 ${pointId} 恢复。此后写入的数据将在下次备份时纳入。`,
        })}
      </p>
    );
  });
  const details = (
    <DetailList
      rows={[
        [{ en: 'Tables', zh: '表' }, row.exists && String(row.tables)],
        [{ en: 'Damaged', zh: '已损坏' }, some(row.damaged)],
        [{ en: 'Not backed up yet', zh: '尚未备份' }, some(row.notBackedUp)],
        [{ en: 'Not covered', zh: '未覆盖' }, row.policies.length > 0 && some(row.uncovered)],
        [{ en: 'Restored', zh: '已恢复' }, restored.length > 0 && restored],
        [{ en: 'Policies', zh: '策略' }, row.policies.join(', ') || '–'],
        [{ en: 'Last verified', zh: '上次校验' }, row.exists && age(row.verifiedAt)],
        [
          { en: 'Off-site copy', zh: '异地副本' },
          offsite && (
            <Badge key="offsite" tone={offsite[0]}>
              {t(offsite[1])}
            </Badge>
          ),
        ],
      ]}
    />
  );
  return (
    <OpeningRow
      columns={heads.length}
      title={<span className="font-mono text-sm">{row.path}</span>}
      details={details}
    >
      <Td>
        <VerdictBadge verdict={row.verdict} hasBackup={row.lastBackupAt !== undefined} />
      </Td>
      <Td label={t({ en: 'Last backup', zh: '上次备份' })}>{age(row.lastBackupAt)}</Td>
      <Td phone="hidden">{age(row.lastDrillAt)}</Td>
    </OpeningRow>
  );
}

function answerOf(databases: DatabaseRow[]): Text {
  const live = databases.filter(({ exists }) => exists);
  const open = live.filter(({ verdict }) => backupWords[verdict][0] !== 'running').length;
  if (live.length === 0) return { en: 'Databases', zh: '数据库' };
  if (open === 0) return { en: 'Every database is protected', zh: '所有数据库均已受保护' };
  return {
    en: `${open} of ${counted(live.length, 'database')} ${open === 1 ? 'needs' : 'need'} attention`,
    zh: `${live.length} 个数据库中有 ${open} 个需要处理`,
  };
}

const rank = ({ verdict }: DatabaseRow): number =>
  ['failed', 'attention', 'running', 'stopped'].indexOf(backupWords[verdict][0]);

/** Each database with the state of its worst table, and the dates behind that state. */
export function ProtectionPanel({
  databases,
  checkedAt,
  current,
}: Pick<ProtectionView, 'databases' | 'checkedAt' | 'current'>) {
  const t = useT();
  const list = useShortList(
    databases.toSorted((a, b) => rank(a) - rank(b)),
    {
      size: 8,
      search: { label: t({ en: 'Search databases', zh: '搜索数据库' }), textOf: ({ path }) => path },
    },
  );
  const stale = !current && checkedAt && (
    <span className="text-sm text-muted">
      {t({
        en: 'List last read: ',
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
    <Panel
      title={t(answerOf(checkedAt ? databases : []))}
      actions={
        <>
          {stale}
          {list.search}
        </>
      }
    >
      {/* Without the cluster's own list, every database of a restore point would look dropped. */}
      {databases.length === 0 || !checkedAt ? (
        <EmptyState title={t(none)} />
      ) : (
        <>
          <Table
            stack
            label={t({ en: 'Backup status by database', zh: '数据库保护状态' })}
            heads={heads.map(t)}
          >
            {list.shown.map((row) => (
              <Row key={row.path} row={row} />
            ))}
          </Table>
          {list.footer}
        </>
      )}
    </Panel>
  );
}
