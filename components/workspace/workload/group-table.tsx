'use client';

import type { ReactNode } from 'react';
import { Badge } from '@/components/ui/badge';
import { cx } from '@/components/ui/cx';
import { OpeningRow } from '@/components/ui/opening-row';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td, Th } from '@/components/ui/table';
import { formatDuration } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import type { QueryGroup, QueryTotals } from '@/lib/workspace/workload/types';
import {
  FIRST_ROWS,
  figure,
  NO_FAILURE_LOGGED,
  shareOf,
  slowdown,
} from '@/lib/workspace/workload/view/headline';
import { type GroupContext, GroupDetails, LimitsLink } from './group-details';

const heads = {
  count: { en: 'Count', zh: '次数' },
  total: { en: 'Total time', zh: '总耗时' },
  mean: { en: 'Mean', zh: '平均' },
  longest: { en: 'Longest', zh: '最长' },
  failures: { en: 'Failures', zh: '失败' },
};
const numeric = 'whitespace-nowrap text-right tabular-nums';
const exact = (ms: number): string => `${figure(Number(ms.toFixed(3)))} ms`;

function Figures({ of, all }: { of: QueryTotals; all: QueryTotals }): ReactNode {
  const t = useT();
  return (
    <>
      <Td className={numeric} label={t(heads.count)}>
        {figure(of.count)}
      </Td>
      <Td className={numeric} label={t(heads.total)} title={exact(of.totalMs)}>
        {formatDuration(of.totalMs)} <span className="inline-block w-10 text-muted">{shareOf(of, all)}</span>
      </Td>
      <Td className={numeric} label={t(heads.mean)} title={exact(of.meanMs)}>
        {formatDuration(of.meanMs)}
      </Td>
      <Td className={numeric} label={t(heads.longest)} title={exact(of.longestMs)}>
        {formatDuration(of.longestMs)}
      </Td>
      <Td
        className={cx(numeric, of.failures > 0 ? 'text-failed' : 'text-muted')}
        label={t(heads.failures)}
        title={of.failures > 0 ? undefined : t(NO_FAILURE_LOGGED)}
      >
        {of.failures > 0 ? figure(of.failures) : '–'}
      </Td>
    </>
  );
}

function GroupRow({ group, ...context }: GroupContext & { group: QueryGroup }): ReactNode {
  const t = useT();
  const { by, workload } = context;
  return (
    <OpeningRow
      columns={by === 'user' ? 7 : 6}
      title={
        <>
          {group.change ? (
            <Badge tone="attention" className="mr-2 align-top">
              {group.change === 'new'
                ? t({ en: 'New', zh: '新增' })
                : `${t({ en: 'Slower', zh: '变慢' })} ${slowdown(group)}`}
            </Badge>
          ) : null}
          <span className={by === 'shape' ? 'font-mono text-xs' : undefined}>
            {group.key || t({ en: '(empty)', zh: '（空）' })}
          </span>
        </>
      }
      details={<GroupDetails group={group} {...context} />}
    >
      <Figures of={group} all={workload.totals} />
      {by === 'user' ? (
        <Td>
          <LimitsLink user={group.key} {...context} />
        </Td>
      ) : null}
    </OpeningRow>
  );
}

/** A row for each shape or user, with the most time first. */
export function GroupTable(context: GroupContext): ReactNode {
  const t = useT();
  const { by, workload } = context;
  const { groups, rest } = by === 'user' ? workload.users : workload.shapes;
  const { shown, footer } = useShortList(groups, { size: FIRST_ROWS });
  return (
    <div>
      <Table stack label={t({ en: 'Queries of the period', zh: '该时间段的查询' })}>
        <thead>
          <tr>
            <Th>
              {t(
                by === 'user'
                  ? { en: 'User', zh: '用户' }
                  : { en: 'Query shape (? stands for any value)', zh: '查询模式（? 代表任意值）' },
              )}
            </Th>
            {Object.values(heads).map((head) => (
              <Th key={head.en} className="text-right">
                {t(head)}
              </Th>
            ))}
            {by === 'user' ? (
              <Th>
                <span className="sr-only">{t({ en: 'Limits', zh: '资源限制' })}</span>
              </Th>
            ) : null}
          </tr>
        </thead>
        <tbody>
          {shown.map((group) => (
            <GroupRow key={group.key} group={group} {...context} />
          ))}
          {rest && shown.length === groups.length ? (
            <tr>
              <Td phone="wide" className="text-muted">
                {t({ en: 'All others', zh: '其余合计' })}
              </Td>
              <Figures of={rest} all={workload.totals} />
            </tr>
          ) : null}
        </tbody>
      </Table>
      {footer}
    </div>
  );
}
