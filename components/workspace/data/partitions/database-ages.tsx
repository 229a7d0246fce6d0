'use client';

import { ChevronRight } from 'lucide-react';
import { useState } from 'react';
import { shownError } from '@/components/form/use-request';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { lazily } from '@/components/ui/lazily';
import { Notice } from '@/components/ui/notice';
import { Spinner } from '@/components/ui/spinner';
import { hasRole, type RoleName } from '@/lib/core/access/roles';
import { useT } from '@/lib/core/i18n/client';
import { bytesIn, totalOf } from '@/lib/partitions/ages/bars';
import type { DatabaseAges, TimeDatabase } from '@/lib/partitions/ages/types';
import { Missed } from '../parts';
import { MonthChart } from './month-chart';
import { OverdueNotice } from './overdue-notice';
import { useDatabaseAges } from './requests';
import { bytesWords, retentionWords, sizeWords } from './words';

const DropDialog = lazily(() => import('./drop-dialog'));
const RetentionDialog = lazily(() => import('./retention-dialog'));
const ExtendDialog = lazily(() => import('./extend-dialog'));

type Open = { kind: 'drop'; before: string } | { kind: 'retention' | 'extend' };

const needsAdministrator = {
  en: 'Deleting data cannot be undone, so it needs an administrator. So does setting or shortening a retention.',
  zh: '删除数据无法撤销，因此需要管理员角色。首次设置或缩短保留时间也是如此。',
};

function Months({
  ages,
  userRole,
  open,
}: {
  ages: DatabaseAges;
  userRole: RoleName;
  open: (it: Open) => void;
}) {
  const t = useT();
  const [selected, setSelected] = useState<string>();
  const { months, overdue, doubt, undated } = ages;
  const isPartial = ages.missed.length > 0;
  const mayOperate = hasRole(userRole, 'operator');
  const mayDelete = hasRole(userRole, 'administrator');
  const blocked = mayDelete ? doubt && t(doubt) : t(needsAdministrator);
  const older = sizeWords(totalOf(months.filter(({ month }) => `${month}-01` < (selected ?? ''))), isPartial);
  const rest = sizeWords(undated, isPartial);
  return (
    <>
      {doubt ? (
        <Notice
          kind="warning"
          title={t({
            en: 'Deck cannot be sure of this database’s dates, and will not drop its partitions',
            zh: 'Deck 无法确定该数据库各分区的日期，因此不会删除其分区',
          })}
        >
          {t(doubt)}{' '}
          {undated.partitions > 0
            ? t({ en: `Not in the chart: ${rest.en}.`, zh: `未计入图表：${rest.zh}。` })
            : null}
        </Notice>
      ) : null}
      {overdue ? (
        <OverdueNotice
          overdue={overdue}
          isPartial={isPartial}
          action={
            mayOperate && (
              <Button small blocked={blocked} onClick={() => open({ kind: 'drop', before: overdue.before })}>
                {t({ en: 'Delete expired data…', zh: '删除过期数据…' })}
              </Button>
            )
          }
        />
      ) : null}
      {months.length > 0 ? (
        <MonthChart months={months} isPartial={isPartial} selected={selected} onSelect={setSelected} />
      ) : null}
      {months.length + undated.partitions === 0 ? (
        <p className="text-muted">{t({ en: 'Its partitions hold no data.', zh: '各分区中暂无数据。' })}</p>
      ) : null}
      <p aria-live="polite" className="font-medium empty:hidden">
        {selected && t({ en: `Before ${selected}: ${older.en}.`, zh: `${selected} 之前：${older.zh}。` })}
      </p>
      {mayOperate ? (
        <div className="flex flex-wrap items-center gap-2">
          <Button
            kind="danger"
            blocked={blocked}
            onClick={() => open({ kind: 'drop', before: selected ?? '' })}
          >
            {t(
              selected
                ? { en: `Delete data before ${selected}…`, zh: `删除 ${selected} 之前的数据…` }
                : { en: 'Delete old data…', zh: '删除旧数据…' },
            )}
          </Button>
          <Button
            blocked={!mayDelete && !ages.retention && t(needsAdministrator)}
            onClick={() => open({ kind: 'retention' })}
          >
            {t({ en: 'Set retention…', zh: '设置保留时间…' })}
          </Button>
          <Button onClick={() => open({ kind: 'extend' })}>
            {t({ en: 'Extend time partitions…', zh: '扩展时间分区…' })}
          </Button>
        </div>
      ) : null}
      {mayOperate && !mayDelete ? <p className="text-sm text-muted">{t(needsAdministrator)}</p> : null}
    </>
  );
}

interface Props {
  clusterId: string;
  listed: TimeDatabase;
  userRole: RoleName;
  startsOpen: boolean;
  /** The missing nodes that the page has named already. */
  named: string[];
}

/** A database on one line, which opens to its months. A closed one is only read if it has a retention to check. */
export function DatabaseLine({ clusterId, listed, userRole, startsOpen, named }: Props) {
  const t = useT();
  const { database, bytes } = listed;
  const [isOpen, setOpen] = useState(startsOpen);
  const [dialog, setDialog] = useState<Open>();
  const { data: ages, error } = useDatabaseAges(clusterId, database, isOpen || Boolean(listed.retention));
  const { retention, until } = listed;
  const overlooked = ages?.overdue?.overlooked;
  const shared = { clusterId, database, onClose: () => setDialog(undefined) };
  return (
    <li aria-label={database} className="px-4 py-1.5">
      <details className="group/ages" open={isOpen} onToggle={(e) => setOpen(e.currentTarget.open)}>
        <summary className="flex min-h-7 flex-wrap items-center gap-x-3">
          <ChevronRight aria-hidden className="-mr-1 size-4 shrink-0 text-muted group-open/ages:rotate-90" />
          <h3 className="wrap-anywhere font-mono font-semibold text-sm">{database}</h3>
          {bytes === undefined ? null : (
            <span className="font-semibold tabular-nums">{t(bytesWords(bytes, named.length > 0))}</span>
          )}
          <span className="text-muted">
            {t(retentionWords(retention))}
            {until && t({ en: ` · Partitions reach ${until}`, zh: ` · 分区已建至 ${until}` })}
          </span>
          {overlooked && bytesIn(overlooked) > 0 && !isOpen ? (
            <Badge tone="attention">{t({ en: 'Has expired data', zh: '有过期数据' })}</Badge>
          ) : null}
        </summary>
        {isOpen ? (
          <div className="flex flex-col gap-2 py-2 md:pl-6">
            {error ? <ErrorNotice error={shownError(error)} /> : null}
            {ages || error ? null : (
              <Spinner label={t({ en: 'Measuring partitions…', zh: '正在统计分区…' })} />
            )}
            <Missed missed={ages?.missed.filter(({ node }) => !named.includes(node)) ?? []} />
            {ages ? <Months ages={ages} userRole={userRole} open={setDialog} /> : null}
          </div>
        ) : null}
      </details>
      {dialog?.kind === 'drop' ? <DropDialog {...shared} before={dialog.before} /> : null}
      {dialog?.kind === 'retention' ? <RetentionDialog {...shared} retention={retention} /> : null}
      {dialog?.kind === 'extend' ? <ExtendDialog {...shared} reach={until} /> : null}
    </li>
  );
}
