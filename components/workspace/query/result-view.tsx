'use client';

import { ChartLine, Download } from 'lucide-react';
import { useState } from 'react';
import { addressOf, read } from '@/components/form/requests';
import { useAction } from '@/components/form/use-action';
import { Badge } from '@/components/ui/badge';
import { Button, buttonClass } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { lazily } from '@/components/ui/lazily';
import { PageButtons } from '@/components/ui/page-buttons';
import { formatDuration } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import { asTable, type DdbValue } from '@/lib/workspace/query/as-table';
import { type ChartOptions, isNumeric } from '@/lib/workspace/query/chart';
import type { Ran } from './requests';
import { ResultTable } from './result-table';

const ResultChart = lazily(() => import('./result-chart'));

/** Shows that a script has finished, and how long it took. */
export function DoneBadge({ ran }: { ran: Ran | undefined }) {
  const t = useT();
  if (!ran || ran.error) return null;
  return (
    <Badge tone="running">
      {t({ en: 'done', zh: '完成' })} · {formatDuration(ran.durationMs)}
    </Badge>
  );
}

interface Props {
  clusterId: string;
  ran: Ran;
  /** Rows per page. */
  rows: number;
  /** The chart's settings, if it is open. */
  chart?: ChartOptions | undefined;
  /** Absent if no chart is offered. */
  onChart?: (chart: ChartOptions | undefined) => void;
}

function Result({ clusterId, ran, rows, chart, onChart, initial }: Props & { initial: DdbValue }) {
  const t = useT();
  const [value, setValue] = useState(initial);
  const { shellId = '', variable } = ran;
  const { run, busy, error } = useAction(
    (offset: number) => read('getResultPage', { clusterId, shellId, variable, offset, limit: rows }),
    { done: setValue },
  );
  const table = asTable(value);
  if (!table)
    return (
      <p className="text-sm text-muted">
        {t({ en: 'The script returned no result.', zh: '执行完成，无返回结果。' })}
      </p>
    );
  const to = table.offset + table.rows.length;
  const from = table.total === 0 ? 0 : table.offset + 1;
  const drawable = shellId && onChart && table.total > 1 && table.columns.some(({ type }) => isNumeric(type));
  return (
    <>
      {drawable ? (
        <Button
          small
          className="self-start"
          aria-expanded={chart !== undefined}
          onClick={() => onChart(chart ? undefined : {})}
        >
          <ChartLine aria-hidden className="size-3.5" />
          {chart ? t({ en: 'Hide chart', zh: '隐藏图表' }) : t({ en: 'Chart', zh: '图表' })}
        </Button>
      ) : null}
      {drawable && chart ? (
        <ResultChart
          clusterId={clusterId}
          shellId={shellId}
          ranAt={ran.ranAt}
          settings={chart}
          onChange={onChart}
        />
      ) : null}
      <div className="max-h-[32rem] overflow-y-auto">
        <ResultTable table={table} />
      </div>
      <ErrorNotice error={error} />
      <p className="flex items-center gap-3 text-sm text-muted">
        {t({
          en: `Rows ${from}–${to} of ${table.total}`,
          zh: `第 ${from}–${to} 行，共 ${table.total} 行`,
        })}
        {table.total > table.rows.length ? (
          <PageButtons
            offset={table.offset}
            shown={table.rows.length}
            total={table.total}
            size={rows}
            busy={busy}
            onGo={run}
          />
        ) : null}
        {shellId && !variable ? (
          <a
            className={buttonClass('quiet', true)}
            href={addressOf('exportResult', { clusterId, shellId })}
            download
          >
            <Download aria-hidden className="size-3.5" />
            {t({ en: 'Export all as CSV', zh: '导出全部为 CSV' })}
          </a>
        ) : null}
      </p>
    </>
  );
}

/** A script's outcome: its error, printed output and paged result. */
export function ResultView(props: Props) {
  const t = useT();
  const { ran } = props;
  return (
    <div className="flex flex-col gap-2 border-line border-t p-3" aria-live="polite">
      {ran.error?.code === 'DDB-CANCELLED' ? <p>{t(ran.error.text)}</p> : null}
      {ran.error && ran.error.code !== 'DDB-CANCELLED' ? <ErrorNotice error={ran.error} /> : null}
      {ran.prints.length > 0 ? (
        <pre className="max-h-60 overflow-auto rounded bg-raised p-2 font-mono text-xs">
          {ran.prints.join('\n')}
        </pre>
      ) : null}
      {ran.result ? <Result key={ran.ranAt} {...props} initial={ran.result} /> : null}
    </div>
  );
}
