'use client';

import { keepPreviousData } from '@tanstack/react-query';
import { useState } from 'react';
import { shownError, useRequest } from '@/components/form/use-request';
import { Pending } from '@/components/operations/configure/pending';
import { Drawer } from '@/components/ui/drawer';
import { ErrorNotice } from '@/components/ui/error-notice';
import { lazily } from '@/components/ui/lazily';
import { EmptyState, Panel } from '@/components/ui/panel';
import { SearchField } from '@/components/ui/search-field';
import { Missed, Pager } from '@/components/workspace/data/parts';
import { ago } from '@/lib/core/format/when';
import { useT } from '@/lib/core/i18n/client';
import { type PathRow, pathStates, type StreamsView } from '@/lib/monitoring/streams/view-types';
import { DismissLost } from './dismiss-lost';
import { MissingWork } from './missing-work';
import { EnginesTable, QueuesTable } from './node-tables';
import { PathsTable, StateBadge } from './paths-table';
import { ReplicationPanel } from './replication-panel';

const PathDetails = lazily(() => import('./path-details'));
const StreamCharts = lazily(() => import('./stream-charts'));

/** Fewer than the server sends, to keep the page short. */
const PAGE = 8;

interface Props {
  clusterId: string;
  initialFilter: string;
  mayDismiss: boolean;
}

function Coverage({ nodes: { read, total }, oldestAt, now }: StreamsView) {
  const t = useT();
  const age = oldestAt === undefined ? undefined : ago(now - oldestAt);
  return (
    <p className="ml-auto text-sm text-muted">
      {t({ en: `Nodes read: ${read} of ${total}. `, zh: `已读取 ${read}/${total} 个节点。` })}
      {age ? t({ en: `Oldest reading: ${age.en}.`, zh: `最旧的数据：${age.zh}。` }) : null}
    </p>
  );
}

function NoPaths({ nodes, counts }: StreamsView) {
  const t = useT();
  if (Object.keys(counts).length > 0)
    return (
      <EmptyState title={t({ en: 'No subscription matches the filter', zh: '没有符合筛选条件的订阅' })} />
    );
  if (nodes.waiting > 0) return <EmptyState title={t({ en: 'Reading the nodes…', zh: '正在读取各节点…' })} />;
  if (nodes.read === 0)
    return <EmptyState title={t({ en: 'No node could be read', zh: '无法读取任何节点' })} />;
  return (
    <EmptyState title={t({ en: 'No subscriptions found', zh: '未发现订阅' })}>
      {t({
        en: 'When a node calls subscribeTable, its subscription appears here and Deck starts to watch it.',
        zh: '节点调用 subscribeTable 后，订阅会显示在这里，Deck 随即开始监控。',
      })}
    </EmptyState>
  );
}

/** A cluster's subscriptions, engines, queues and replication, worst first. The server filters and pages them. */
export function StreamsPage({ clusterId, initialFilter, mayDismiss }: Props) {
  const t = useT();
  const [{ filter, offset }, setQuery] = useState({ filter: initialFilter, offset: 0 });
  const [opened, setOpened] = useState<PathRow>();
  const [dismissed, setDismissed] = useState<PathRow>();
  const query = { clusterId, filter: filter.slice(0, 200), offset };
  const { data, error } = useRequest('getStreams', query, {
    refetchInterval: ({ state }) => (state.data?.nodes.waiting ? 1000 : 3000),
    placeholderData: keepPreviousData,
  });
  if (!data) return <Pending error={error} label={{ en: 'loading…', zh: '加载中…' }} />;
  const { paths, counts, unread, now } = data;
  const page = paths.rows.slice(0, PAGE);
  const shown =
    opened &&
    (paths.rows.find(({ node, topic }) => node === opened.node && topic === opened.topic) ?? opened);
  return (
    <div className="flex flex-col gap-3">
      {error ? <ErrorNotice error={shownError(error)} /> : null}
      {data.missing.map((row) => (
        <MissingWork key={row.node} clusterId={clusterId} row={row} mayDismiss={mayDismiss} />
      ))}
      <Missed
        missed={unread.rows}
        title={{ en: `Could not be read (${unread.total})`, zh: `无法读取（${unread.total}）` }}
      />
      {data.replication ? <ReplicationPanel {...data.replication} now={now} /> : null}
      <div className="flex flex-wrap items-center gap-2">
        <SearchField
          label={t({ en: 'Filter by name or node', zh: '按表、名称或节点筛选' })}
          value={filter}
          onChange={(text) => setQuery({ filter: text, offset: 0 })}
        />
        {pathStates.map((state) =>
          counts[state] ? <StateBadge key={state} state={state} count={counts[state]} /> : null,
        )}
        <Coverage {...data} />
      </div>
      <Panel title={t({ en: 'Subscriptions', zh: '订阅' })}>
        {paths.total === 0 ? (
          <NoPaths {...data} />
        ) : (
          <PathsTable
            rows={page}
            now={now}
            onOpen={setOpened}
            onDismiss={mayDismiss ? setDismissed : undefined}
          />
        )}
        <Pager
          offset={paths.offset}
          shown={page.length}
          total={paths.total}
          size={PAGE}
          onGo={(to) => setQuery({ filter, offset: to })}
        />
      </Panel>
      <Panel className="divide-y divide-line empty:hidden">
        <EnginesTable {...data.engines} isFiltered={filter !== ''} />
        <QueuesTable {...data.queues} isFiltered={filter !== ''} />
      </Panel>
      {Object.keys(counts).length > 0 ? (
        <Panel title={t({ en: 'History of all subscriptions', zh: '全部订阅的历史趋势' })}>
          <div className="p-4">
            <StreamCharts clusterId={clusterId} />
          </div>
        </Panel>
      ) : null}
      {shown ? (
        <Drawer title={`${shown.table} → ${shown.node}`} onClose={() => setOpened(undefined)}>
          <PathDetails clusterId={clusterId} path={shown} mayChange={mayDismiss} />
        </Drawer>
      ) : null}
      {dismissed ? (
        <DismissLost clusterId={clusterId} path={dismissed} onClose={() => setDismissed(undefined)} />
      ) : null}
    </div>
  );
}
