'use client';

import dynamic from 'next/dynamic';
import { useState } from 'react';
import { useAction } from '@/components/form/use-action';
import { shownError, useRequest } from '@/components/form/use-request';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import { Spinner } from '@/components/ui/spinner';
import { Time } from '@/components/ui/time';
import { grouped } from '@/lib/core/format/exact';
import { useT } from '@/lib/core/i18n/client';
import { problemKinds, type ReplicaView } from '@/lib/operations/replicas/health/types';
import { BalancePanel } from './balance-panel';
import { ProblemPanel } from './problem-panel';
import type { RepairChoice } from './repair-dialog';

const RepairDialog = dynamic(() => import('./repair-dialog'));
const RebalanceDialog = dynamic(() => import('./rebalance-dialog'));

/** The health of a cluster's replicas with their repairs, and the data on each node. */
export function ReplicasPage({ clusterId, mayOperate }: { clusterId: string; mayOperate: boolean }) {
  const t = useT();
  const [open, setOpen] = useState<RepairChoice | 'rebalance'>();
  const { data, error, refetch } = useRequest(
    'getReplicas',
    { clusterId },
    {
      refetchInterval: ({ state }) => (state.data?.checking ? 1000 : 10_000),
    },
  );
  const check = useAction('checkReplicas', { done: () => refetch(), failed: () => refetch() });
  const failure = check.error ?? (error && shownError(error));
  const problem = failure ? <ErrorNotice error={failure} /> : null;
  const checking = <Spinner label={t({ en: 'Checking the replicas…', zh: '正在检查副本…' })} />;
  if (!data) return problem ?? checking;
  const worst = problemKinds.find((kind) => data.problems.some((each) => each.kind === kind));
  const onClose = () => setOpen(undefined);
  return (
    <div className="flex flex-col gap-3">
      <div className="flex min-h-7 flex-wrap items-center gap-3">
        {data.checkedAt ? (
          <p className="text-muted">
            {t({ en: 'Last check: ', zh: '上次检查：' })}
            <Time at={data.checkedAt} />
          </p>
        ) : null}
        {data.checking || check.busy ? checking : null}
        {mayOperate ? (
          <Button small className="ml-auto" busy={check.busy} onClick={() => check.run({ clusterId })}>
            {t({ en: 'Check now', zh: '立即检查' })}
          </Button>
        ) : null}
      </div>
      {problem}
      <Verdict view={data} />
      {problemKinds.map((kind) => (
        <ProblemPanel
          key={kind}
          kind={kind}
          total={data.counts[kind] ?? 0}
          cold={data.cold?.[kind] ?? 0}
          problems={data.problems.filter((each) => each.kind === kind)}
          checkedAt={data.checkedAt ?? 0}
          startsOpen={kind === worst}
          onRepair={mayOperate ? setOpen : undefined}
        />
      ))}
      {data.comparedAt ? (
        <BalancePanel
          nodes={data.nodes}
          measuredAt={data.comparedAt}
          onRebalance={mayOperate ? () => setOpen('rebalance') : undefined}
        />
      ) : null}
      {open === 'rebalance' ? <RebalanceDialog clusterId={clusterId} onClose={onClose} /> : null}
      {typeof open === 'object' ? <RepairDialog clusterId={clusterId} {...open} onClose={onClose} /> : null}
    </div>
  );
}

/** Shows why the check is incomplete, or that it found nothing. */
function Verdict({ view }: { view: ReplicaView }) {
  const { untold, failure = untold, offline, unknown = [], problems, chunks } = view;
  const t = useT();
  if (failure)
    return (
      <Notice kind="warning" title={t({ en: 'Deck could not check the replicas.', zh: '无法检查副本。' })}>
        {t(failure)}
      </Notice>
    );
  if (unknown.length > 0)
    return (
      <Notice
        kind="warning"
        title={t({
          en: `The cluster has data nodes that are not registered in Deck: ${unknown.join(', ')}.`,
          zh: `集群中存在 Deck 未登记的数据节点：${unknown.join('、')}。`,
        })}
      >
        {t({
          en: 'Deck cannot see their replicas, so it cannot find missing replicas, repair replicas or rebalance data. Open Config → Drift, click “Check now” and adopt the node list.',
          zh: 'Deck 无法查看这些节点上的副本，因此无法发现缺少的副本、修复副本和再平衡。请打开“配置 → 配置漂移”，点击“立即检查”并采纳节点列表。',
        })}
      </Notice>
    );
  if (offline.length > 0)
    return (
      <Notice
        kind="warning"
        title={t({
          en: `Deck could not query ${offline.join(', ')}.`,
          zh: `无法查询 ${offline.join('、')}。`,
        })}
      >
        {t({
          en: 'Deck can find missing replicas, repair replicas and rebalance data only while all data nodes are running. Start the stopped nodes on the Overview tab.',
          zh: '只有全部数据节点都在运行时，才能发现缺少的副本、修复副本和再平衡。请在“概览”页启动这些节点。',
        })}
      </Notice>
    );
  if (problems.length > 0) return null;
  if (chunks === 0)
    return <Notice title={t({ en: 'The cluster holds no data yet.', zh: '集群中暂无数据。' })} />;
  const count = grouped(chunks);
  return (
    <Notice kind="ok" title={t({ en: 'All replicas are healthy.', zh: '所有副本均正常。' })}>
      {t({
        en: `Chunks checked: ${count}. A chunk is one partition of one table.`,
        zh: `已检查 ${count} 个 chunk。一个 chunk 即一张表的一个分区。`,
      })}
    </Notice>
  );
}
