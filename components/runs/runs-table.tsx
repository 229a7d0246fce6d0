'use client';

import type { ReactNode } from 'react';
import { useRequest } from '@/components/form/use-request';
import { Badge } from '@/components/ui/badge';
import { Link } from '@/components/ui/link';
import { useShortList } from '@/components/ui/short-list';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { actorName } from '@/lib/core/format/actor-name';
import { formatDuration } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import { durationOf } from '@/lib/runs/duration';
import type { RunSummary } from '@/lib/runs/view';
import { wordsOf } from './words';

const PROGRESS_MS = 2000;

/** Runs in the given order. Omits the cluster name if all belong to one cluster. */
export function RunsTable({ runs, oneCluster }: { runs: RunSummary[]; oneCluster?: boolean }): ReactNode {
  const t = useT();
  // A finished step does not render the page again.
  const isRunning = runs.some(({ status }) => status === 'running');
  const { data } = useRequest('listRuns', isRunning ? { status: 'running' } : undefined, {
    refetchInterval: PROGRESS_MS,
  });
  const doneOf = ({ id, done }: RunSummary): number =>
    Math.max(done, data?.items.find((each) => each.id === id)?.done ?? 0);
  const list = useShortList(runs, {
    search: {
      label: t({ en: 'Search runs', zh: '搜索任务' }),
      textOf: (run) =>
        [t(run.title), t(wordsOf(run).text), run.clusterName, t(actorName(run.requestedBy))].join(' '),
    },
  });
  const heads = [
    { en: 'Run', zh: '任务' },
    { en: 'State', zh: '状态' },
    ...(oneCluster ? [] : [{ en: 'Cluster', zh: '集群' }]),
    { en: 'Steps', zh: '步骤' },
    { en: 'Started by', zh: '发起人' },
    { en: 'Started', zh: '开始时间' },
    { en: 'Duration', zh: '用时' },
  ];
  return (
    <>
      {list.search ? <div className="px-3 py-2">{list.search}</div> : null}
      <Table stack label={t({ en: 'Runs', zh: '任务' })} heads={heads.map(t)}>
        {list.shown.map((run) => (
          <tr key={run.id} className="xl:whitespace-nowrap">
            <Td phone="wide" className="xl:w-full xl:min-w-48 xl:max-w-0" title={t(run.title)}>
              <Link className="text-accent hover:underline xl:block xl:truncate" href={`/runs/${run.id}`}>
                {t(run.title)}
              </Link>
            </Td>
            <Td>
              <Badge tone={wordsOf(run).tone}>{t(wordsOf(run).text)}</Badge>
            </Td>
            {oneCluster ? null : <Td>{run.clusterName}</Td>}
            <Td phone="hidden">
              {doneOf(run)}/{run.total}
            </Td>
            <Td>{t(actorName(run.requestedBy))}</Td>
            <Td>
              <Time at={run.startedAt ?? run.createdAt} />
            </Td>
            <Td phone="hidden" className="whitespace-nowrap">
              {run.startedAt && run.endedAt ? formatDuration(durationOf(run)) : '–'}
            </Td>
          </tr>
        ))}
      </Table>
      {list.footer}
    </>
  );
}
