'use client';

import { Badge } from '@/components/ui/badge';
import { Table, Td } from '@/components/ui/table';
import { useWhen } from '@/components/ui/time';
import { formatBytes } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import { counted, type Text } from '@/lib/core/text';
import type { PointRow } from '@/lib/table-backups/policies/point-rows';
import type { KeepReason } from '@/lib/table-backups/restore-points/retention';
import { type PinPoint, PointActions } from './point-actions';

const reasons: Record<KeepReason, Text> = {
  pinned: { en: 'pinned', zh: '已锁定' },
  future: { en: 'dated in the future', zh: '日期在未来' },
  latest: { en: 'newest', zh: '最新' },
  drilled: { en: 'newest restore point that passed a drill (test restore)', zh: '最近通过演练' },
  recent: { en: 'under 24 hours old', zh: '不足 24 小时' },
  daily: { en: 'daily', zh: '每日' },
  weekly: { en: 'weekly', zh: '每周' },
  monthly: { en: 'monthly', zh: '每月' },
  'last-copy': { en: 'last copy of a table', zh: '某张表的最后一份备份' },
  'before-loss': { en: 'last before a table lost most of its rows', zh: '某张表行数骤减前的最后一份备份' },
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

function Damaged({ databases, seen }: NonNullable<PointRow['damage']>) {
  const t = useT();
  return (
    <>
      <Badge tone="failed">{t({ en: 'damaged', zh: '已损坏' })}</Badge>
      <details className="text-[13px] text-muted">
        <summary className="cursor-pointer">
          {databases?.join(', ') ||
            t(
              databases
                ? { en: 'Users and permissions', zh: '用户和权限' }
                : { en: 'All databases', zh: '全部数据库' },
            )}
        </summary>
        <div className="whitespace-pre-wrap break-all font-mono">{seen}</div>
      </details>
    </>
  );
}

function State({ point: { status, condition, damage, checkedAt, drilled, isFuture } }: { point: PointRow }) {
  const t = useT();
  const when = useWhen();
  if (status === 'deleting')
    return <Badge tone="stopped">{t({ en: 'partly deleted', zh: '删除未完成' })}</Badge>;
  if (damage) return <Damaged {...damage} />;
  if (condition === 'unreachable')
    return <Badge tone="attention">{t({ en: 'unreachable', zh: '无法访问' })}</Badge>;
  if (isFuture) return <Badge tone="attention">{t(reasons.future)}</Badge>;
  const good = drilled ? { en: 'passed a drill', zh: '已通过演练' } : { en: 'verified', zh: '已校验' };
  return (
    <>
      {condition === 'verified' ? (
        <Badge tone="running">{t(good)}</Badge>
      ) : (
        <Badge tone="attention">{t({ en: 'not verified recently', zh: '近期未校验' })}</Badge>
      )}
      {checkedAt > 0 ? (
        // A relative time would change the column's width after loading, and move the buttons under the pointer.
        <div className="text-[13px] text-muted">
          {t({ en: 'Files read: ', zh: '文件读取时间：' })}
          {when.time(new Date(checkedAt))}
        </div>
      ) : null}
    </>
  );
}

function Contents({ point }: { point: PointRow }) {
  const t = useT();
  const { databases, tableCount, tables, hasSettings, serverVersion, location } = point;
  const more = tableCount - tables.length;
  return (
    <details>
      <summary className="cursor-pointer">
        {t({
          en: `${counted(tableCount, 'table')} in ${counted(databases, 'database')}${hasSettings ? ', and users' : ''}`,
          zh: `${databases} 个数据库、${tableCount} 张表${hasSettings ? '及用户' : ''}`,
        })}
      </summary>
      <ul className="text-[13px] text-muted">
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
        <li>DolphinDB {serverVersion}</li>
        <li className="break-all font-mono">{location}</li>
      </ul>
    </details>
  );
}

interface Props {
  clusterId: string;
  points: PointRow[];
  mayOperate: boolean;
  pin: PinPoint;
}

export function PointsTable({ clusterId, points, mayOperate, pin }: Props) {
  const t = useT();
  const when = useWhen();
  return (
    <Table
      wide
      label={t({ en: 'Restore points', zh: '恢复点' })}
      heads={[
        t({ en: 'Backup time', zh: '备份时间' }),
        t({ en: 'State', zh: '状态' }),
        t({ en: 'Contents', zh: '内容' }),
        t({ en: 'Size', zh: '大小' }),
        t({ en: 'Why it is kept', zh: '保留原因' }),
        ...(mayOperate ? [t({ en: 'Actions', zh: '操作' })] : []),
      ]}
    >
      {points.map((point) => (
        <tr key={point.id}>
          <Td>
            <span className="whitespace-nowrap" title={point.id}>
              {when.time(new Date(point.takenAt))}
            </span>
            <div className="text-[13px] text-muted">
              {point.policy ?? t({ en: 'No policy', zh: '无所属策略' })}
            </div>
          </Td>
          <Td className="max-w-64">
            <State point={point} />
          </Td>
          <Td className="max-w-96">
            <Contents point={point} />
          </Td>
          <Td className="whitespace-nowrap">
            {formatBytes(point.sizeBytes)}
            <div className="text-[13px] text-muted">
              {t({ en: `${formatBytes(point.newBytes)} new`, zh: `新增 ${formatBytes(point.newBytes)}` })}
            </div>
          </Td>
          <Td className="max-w-56 text-[13px]">{t(keptText(point))}</Td>
          {mayOperate ? (
            <Td>
              <PointActions clusterId={clusterId} point={point} pin={pin} />
            </Td>
          ) : null}
        </tr>
      ))}
    </Table>
  );
}
