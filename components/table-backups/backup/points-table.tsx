'use client';

import type { ReactNode } from 'react';
import { PinBadge } from '@/components/table-backups/offsite/pin-badge';
import { RestoreButton } from '@/components/table-backups/restore/point-buttons';
import { Badge, type Tone } from '@/components/ui/badge';
import { DetailList } from '@/components/ui/detail-list';
import { OpeningRow } from '@/components/ui/opening-row';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { useWhen } from '@/components/ui/time';
import { formatBytes } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import { counted, type Text } from '@/lib/core/text';
import type { PointRow } from '@/lib/table-backups/policies/point-rows';
import type { KeepReason } from '@/lib/table-backups/restore-points/retention';
import { PointActions } from './point-actions';

const reasons: Record<KeepReason, Text> = {
  pinned: { en: 'pinned', zh: '已锁定' },
  future: { en: 'dated in the future', zh: '日期在未来' },
  latest: { en: 'newest', zh: '最新' },
  drilled: { en: 'newest restore point that passed a drill', zh: '最近通过演练' },
  recent: { en: 'under 24 hours old', zh: '不足 24 小时' },
  daily: { en: 'daily', zh: '每日' },
  weekly: { en: 'weekly', zh: '每周' },
  monthly: { en: 'monthly', zh: '每月' },
  'last-copy': { en: 'last copy of a table', zh: '某张表的最后一份备份' },
  'before-loss': { en: 'last before a table lost most of its rows', zh: '某张表行数骤减前的最后一份备份' },
  'last-settings': { en: 'last copy of users and permissions', zh: '用户与权限的最后一份备份' },
  unverified: { en: 'the newest backup is not verified', zh: '最新的备份未经校验' },
  'after-loss': { en: 'first after a table lost most of its rows', zh: '某张表行数骤减后的第一份备份' },
};

function keptText({ keptFor, policy, pinned }: PointRow): Text {
  if (!policy) return pinned ? reasons.pinned : { en: 'Until you delete it', zh: '直到手动删除' };
  if (keptFor.length === 0)
    return { en: 'Expired. The next backup deletes this restore point.', zh: '已过期，下次备份时删除。' };
  return {
    en: keptFor.map((each) => reasons[each].en).join(', '),
    zh: keptFor.map((each) => reasons[each].zh).join('、'),
  };
}

function stateOf({ status, condition, damage, drilled, isFuture }: PointRow): [Tone, Text] {
  if (status === 'deleting') return ['stopped', { en: 'partly deleted', zh: '删除未完成' }];
  if (damage) return ['failed', { en: 'damaged', zh: '已损坏' }];
  if (condition === 'unreachable') return ['attention', { en: 'unreachable', zh: '无法访问' }];
  if (isFuture) return ['attention', reasons.future];
  if (condition === 'unverified') return ['attention', { en: 'not verified', zh: '未校验' }];
  if (condition !== 'verified') return ['attention', { en: 'not verified recently', zh: '近期未校验' }];
  return ['running', drilled ? { en: 'passed a drill', zh: '已通过演练' } : { en: 'verified', zh: '已校验' }];
}

function Damage({ databases, seen }: NonNullable<PointRow['damage']>): ReactNode {
  const t = useT();
  const whole = databases
    ? { en: 'Users and permissions', zh: '用户和权限' }
    : { en: 'All databases', zh: '全部数据库' };
  return (
    <div>
      <p className="font-medium text-failed">
        {t({ en: 'Damaged: ', zh: '已损坏：' })}
        {databases?.join(', ') || t(whole)}
      </p>
      <p className="whitespace-pre-wrap break-all font-mono text-sm text-muted">{seen}</p>
    </div>
  );
}

function Details({ point }: { point: PointRow }): ReactNode {
  const t = useT();
  const when = useWhen();
  const { id, tableCount, tables, serverVersion, location, damage, checkedAt, newBytes, unverified } = point;
  const more = tableCount - tables.length;
  return (
    <>
      {damage ? <Damage {...damage} /> : null}
      <ul className="text-sm text-muted">
        {tables.map(({ name, partitions, rows }) => (
          <li key={name}>
            <span className="font-mono text-ink">{name}</span>{' '}
            {t({
              en: `rows: ${rows.toLocaleString('en')}, partitions: ${partitions.toLocaleString('en')}`,
              zh: `${rows.toLocaleString('en')} 行，${partitions.toLocaleString('en')} 个分区`,
            })}
          </li>
        ))}
        {more > 0 ? (
          <li>{t({ en: `and ${counted(more, 'more table')}`, zh: `另有 ${more} 张表` })}</li>
        ) : null}
      </ul>
      <DetailList
        rows={[
          [{ en: 'Restore point', zh: '恢复点' }, id],
          [{ en: 'Why it is kept', zh: '保留原因' }, t(keptText(point))],
          [
            { en: 'Last verified', zh: '上次校验' },
            !unverified && checkedAt > 0 && when.time(new Date(checkedAt)),
          ],
          [{ en: 'Why it is not verified', zh: '未校验的原因' }, unverified],
          [{ en: 'Added by this backup', zh: '本次新增' }, formatBytes(newBytes)],
          [{ en: 'Server version', zh: '服务器版本' }, serverVersion],
          [{ en: 'Location', zh: '位置' }, location],
        ]}
      />
    </>
  );
}

const contentsOf = ({ databases, tableCount, hasSettings }: PointRow): Text => ({
  en: `${counted(tableCount, 'table')} in ${counted(databases, 'database')}${hasSettings ? ', and users' : ''}`,
  zh: `${databases} 个数据库、${tableCount} 张表${hasSettings ? '及用户' : ''}`,
});

interface Props {
  clusterId: string;
  points: PointRow[];
  mayOperate: boolean;
  isAdministrator: boolean;
}

export function PointsTable({ clusterId, points, mayOperate, isAdministrator }: Props): ReactNode {
  const t = useT();
  const when = useWhen();
  const list = useShortList(points, {
    size: 10,
    search: {
      label: t({ en: 'Search restore points', zh: '搜索恢复点' }),
      textOf: (point) =>
        [
          point.id,
          when.time(new Date(point.takenAt)),
          point.policy,
          point.pinReason && `${t(reasons.pinned)} ${t(point.pinReason)}`,
          t(stateOf(point)[1]),
          ...point.tables.map(({ name }) => name),
        ].join(' '),
    },
  });
  const heads = [
    { en: 'Backup time', zh: '备份时间' },
    { en: 'Contents', zh: '内容' },
    { en: 'Size', zh: '大小' },
    { en: 'State', zh: '状态' },
    ...(mayOperate ? [{ en: 'Actions', zh: '操作' }] : []),
  ];
  return (
    <>
      {list.search ? <div className="px-3 py-2">{list.search}</div> : null}
      <Table stack wide label={t({ en: 'Restore points', zh: '恢复点' })} heads={heads.map(t)}>
        {list.shown.map((point) => {
          const [tone, state] = stateOf(point);
          return (
            <OpeningRow
              key={point.id}
              columns={heads.length}
              before={<Td>{when.time(new Date(point.takenAt))}</Td>}
              title={`${point.policy ?? t({ en: 'No policy', zh: '无所属策略' })} · ${t(contentsOf(point))}`}
              details={
                <>
                  <Details point={point} />
                  {mayOperate ? (
                    <PointActions clusterId={clusterId} point={point} isAdministrator={isAdministrator} />
                  ) : null}
                </>
              }
            >
              <Td>{formatBytes(point.sizeBytes)}</Td>
              <Td>
                <Badge tone={tone}>{t(state)}</Badge>
                <PinBadge reason={point.pinReason} />
              </Td>
              {mayOperate ? (
                <Td>
                  {point.status === 'deleting' ? null : (
                    <RestoreButton clusterId={clusterId} pointId={point.id} />
                  )}
                </Td>
              ) : null}
            </OpeningRow>
          );
        })}
      </Table>
      {list.footer}
    </>
  );
}
