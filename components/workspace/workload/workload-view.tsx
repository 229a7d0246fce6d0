'use client';

import { useSearchParams } from 'next/navigation';
import { type ReactNode, useEffect, useId, useMemo, useState } from 'react';
import { lazily } from '@/components/ui/lazily';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { GroupBy, Period } from '@/lib/workspace/workload/types';
import { workloadPath } from '@/lib/workspace/workload/view/address';
import { HOUR_MS, periodOf } from '@/lib/workspace/workload/view/period';
import { Answer } from './answer';
import { Choice } from './choice';
import { Coverage } from './coverage';
import { GroupTable } from './group-table';
import { PeriodPicker } from './period-picker';
import { useWorkload } from './use-workload';

const PeriodCharts = lazily(() => import('./period-charts'));

const groupings: (Text & { value: GroupBy })[] = [
  { value: 'shape', en: 'By query shape', zh: '按查询模式' },
  { value: 'user', en: 'By user', zh: '按用户' },
];

interface Props {
  clusterId: string;
  isOperator: boolean;
  seesScripts: boolean;
}

/** Rounded up, so that the fields show it exactly and it includes a query that has just ended. */
const present = (): number => Math.ceil(Date.now() / 1000) * 1000;

function PeriodWorkload({ clusterId, ...user }: Props): ReactNode {
  const t = useT();
  const params = useSearchParams();
  const [openedAt] = useState(present);
  const [now, setNow] = useState(openedAt);
  const asked = useMemo(() => periodOf(params, openedAt), [params, openedAt]);
  const period = useMemo(() => asked ?? { from: openedAt - HOUR_MS, to: openedAt }, [asked, openedAt]);
  const by = params.get('by') === 'user' ? 'user' : 'shape';
  const { reading, cancel, retry } = useWorkload(clusterId, period);
  const choose = (chosen: Period, at = present()): void => {
    setNow(at);
    window.history.pushState(null, '', workloadPath(clusterId, chosen, by));
  };
  const chooseLatest = (ms: number): void => {
    const to = present();
    choose({ from: to - ms, to }, to);
  };
  const workload = reading.type === 'result' ? reading.workload : undefined;
  return (
    <>
      <div className="flex flex-col gap-2 px-4 py-2">
        {asked ? null : (
          <Notice kind="warning">
            {t({
              en: 'The address has no valid period, so this is the last hour.',
              zh: '网址中的时间段无效，当前显示最近 1 小时。',
            })}
          </Notice>
        )}
        <Answer reading={reading} by={by} cancel={cancel} retry={retry} />
        <PeriodPicker period={period} now={now} onChange={choose} onLatest={chooseLatest} />
        <div className="min-h-36">
          <PeriodCharts clusterId={clusterId} period={period} now={now} onSelect={choose} />
        </div>
        {workload ? <Coverage workload={workload} /> : null}
        {workload?.totals.count ? (
          <Choice<GroupBy>
            label={{ en: 'Grouping', zh: '分组方式' }}
            options={groupings}
            value={by}
            onChange={(next) => window.history.replaceState(null, '', workloadPath(clusterId, period, next))}
          />
        ) : null}
      </div>
      {workload?.totals.count ? (
        <GroupTable key={by} clusterId={clusterId} {...user} workload={workload} by={by} />
      ) : null}
    </>
  );
}

/** Answers "Why was it slow?" with the queries of the period in the address. */
export function WorkloadView(props: Props): ReactNode {
  const t = useT();
  const titleId = useId();
  // The default period is by the browser's clock, like the charts, so the server cannot render it.
  const [isMounted, setMounted] = useState(false);
  useEffect(() => setMounted(true), []);
  return (
    <section aria-labelledby={titleId} className="min-h-72 rounded border border-line bg-panel">
      <header className="flex min-h-10 flex-wrap items-center gap-x-3 border-line border-b px-4 py-1.5">
        <h2 id={titleId} className="font-semibold">
          {t({ en: 'Why was it slow?', zh: '为什么慢？' })}
        </h2>
        <p className="text-sm text-muted">
          {t({
            en: 'Drag over a period on a chart to see its queries.',
            zh: '在图表上拖选一个时间段，查看该时间段的查询。',
          })}
        </p>
      </header>
      {isMounted ? <PeriodWorkload {...props} /> : null}
    </section>
  );
}
