'use client';

import { useMemo, useState } from 'react';
import { useRequest } from '@/components/form/use-request';
import { ChartGrid } from '@/components/monitoring/overview/chart-grid';
import { LineChart } from '@/components/monitoring/overview/line-chart';
import { RangePicker } from '@/components/monitoring/overview/range-picker';
import { Pending } from '@/components/operations/configure/pending';
import { useT } from '@/lib/core/i18n/client';
import type { PathRow } from '@/lib/monitoring/streams/view-types';
import { amount, depthWord, rateWord } from './words';

const charts = [
  ['queueDepth', depthWord],
  ['messageRate', rateWord],
  ['failureRate', { en: 'Failures/s', zh: '失败数/秒' }],
] as const;

/** The history of one subscription, or of all together. */
export default function StreamCharts({ clusterId, path }: { clusterId: string; path?: PathRow }) {
  const t = useT();
  const [hours, setHours] = useState(1);
  const query = { clusterId, hours, node: path?.node, topic: path?.topic };
  const { data, error } = useRequest('getStreamHistory', query, { refetchInterval: 15_000 });
  const lines = useMemo(
    () => charts.map(([metric]) => [{ name: '', at: data?.at ?? [], values: data?.values[metric] ?? [] }]),
    [data],
  );
  return (
    <div className="flex flex-col gap-2">
      <RangePicker hours={hours} onChange={setHours} />
      {data ? (
        <ChartGrid>
          {charts.map(([metric, title], index) => (
            <LineChart
              key={metric}
              title={t(title)}
              span={data.span}
              lines={lines[index] ?? []}
              words={amount}
            />
          ))}
        </ChartGrid>
      ) : (
        <Pending error={error} label={{ en: 'loading…', zh: '加载中…' }} />
      )}
    </div>
  );
}
