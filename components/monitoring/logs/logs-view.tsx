'use client';

import { useSearchParams } from 'next/navigation';
import { useCallback, useMemo } from 'react';
import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { EmptyState, Panel } from '@/components/ui/panel';
import type { RoleName } from '@/lib/core/access/roles';
import { useT } from '@/lib/core/i18n/client';
import { microsOf } from '@/lib/monitoring/logs/format';
import { mergeLoaded } from '@/lib/monitoring/logs/merge';
import type { LogNode } from '@/lib/monitoring/logs/types';
import type { KnownStop } from '@/lib/monitoring/outages/types';
import { LogList } from './log-list';
import { LogOutages } from './log-outages';
import { type LogQuery, maxNodes, readQuery, writeQuery } from './log-query';
import { LogSources } from './log-sources';
import type { NodeLog, ShownEntry } from './log-state';
import { LogToolbar } from './log-toolbar';
import { type FollowLink, useFollow } from './use-follow';
import { type Logs, useLogs } from './use-logs';
import { roleWords } from './words';

/** Keeps the view in the URL, so that it can be shared and linked to. */
function useAddress(nodes: LogNode[]): [LogQuery, (change: Partial<LogQuery>) => void] {
  const params = useSearchParams();
  const query = useMemo(() => readQuery(params, nodes), [params, nodes]);
  const change = useCallback(
    (part: Partial<LogQuery>) => {
      window.history.replaceState(null, '', `?${writeQuery({ ...query, ...part })}`);
    },
    [query],
  );
  return [query, change];
}

/** Returns the "Go to time" target on the merged timeline, from the first node that reports one. */
function targetOf({ logs, at }: Logs): number | undefined {
  const log = logs.find(({ alias }) => at[alias]);
  const stamp = log ? at[log.alias] : undefined;
  const micros = stamp ? microsOf(stamp.padEnd(19, ':00'), log?.source?.clock?.zoneMinutes ?? 0) : Number.NaN;
  return Number.isNaN(micros) ? undefined : micros;
}

interface Props {
  clusterId: string;
  userRole: RoleName;
  nodes: LogNode[];
  stops: KnownStop[];
}

export function LogsView({ clusterId, userRole, nodes, stops }: Props) {
  const t = useT();
  const [query, change] = useAddress(nodes);
  const logs = useLogs(clusterId, query);
  const link = useFollow(clusterId, query, logs);
  const merged = useMemo(() => mergeLoaded(logs.logs), [logs.logs]);
  return (
    <Panel
      title={t({ en: 'Logs', zh: '日志' })}
      actions={<Status logs={logs.logs} link={link} shown={merged.entries.length} query={query} />}
    >
      <LogToolbar
        clusterId={clusterId}
        userRole={userRole}
        nodes={nodes}
        query={query}
        busy={logs.loading === 'first'}
        onChange={change}
        onRefresh={logs.refresh}
      />
      {logs.failed ? (
        <div className="p-3">
          <ErrorNotice error={logs.failed} />
        </div>
      ) : null}
      <LogOutages clusterId={clusterId} aliases={query.nodes} />
      <LogSources logs={logs.logs} />
      {logs.logs.map(({ alias, note }) =>
        note ? (
          <p key={alias} className="border-line border-b px-3 py-1 text-sm text-muted">
            <span className="font-mono">{alias}</span> · {t(note)}
          </p>
        ) : null,
      )}
      {query.nodes.length === 0 ? (
        <Start nodes={nodes} onChoose={(chosen) => change({ nodes: chosen })} />
      ) : (
        <LogList
          entries={merged.entries as ShownEntry[]}
          newestFirst={!query.follow}
          named={query.nodes.length > 1}
          highlight={query.text}
          target={targetOf(logs)}
          loading={logs.loading}
          more={{
            older: !logs.failed && merged.askOlder.length > 0,
            newer: !logs.failed && !query.follow && merged.askNewer.length > 0,
          }}
          stops={stops}
          onOlder={logs.loadOlder}
          onNewer={logs.loadNewer}
          empty={t({ en: 'No lines.', zh: '没有日志。' })}
        />
      )}
    </Panel>
  );
}

interface StatusProps {
  logs: NodeLog[];
  link: FollowLink;
  shown: number;
  query: LogQuery;
}

/** How many lines, how many matches, and whether following works. */
function Status({ logs, link, shown, query }: StatusProps) {
  const t = useT();
  const searched = logs.filter((log) => log.search);
  const matches = searched.reduce((n, log) => n + Math.max(log.search?.matches ?? 0, log.entries.length), 0);
  const paged = searched.filter((log) => !log.atStart);
  return (
    <span className="flex items-center gap-2 text-sm text-muted" role="status">
      {searched.length > 0 && !query.follow
        ? t({
            en: `Matching lines: ${matches.toLocaleString()}`,
            zh: `匹配 ${matches.toLocaleString()} 行`,
          })
        : shown > 0
          ? t({ en: `Loaded lines: ${shown.toLocaleString()}`, zh: `已加载 ${shown.toLocaleString()} 行` })
          : null}
      {paged.length > 0 && !query.follow
        ? t({
            en: '· click “Older lines” to search further back',
            zh: '· 点击“更早的日志”可继续向前检索',
          })
        : null}
      {link === 'live' ? (
        <Badge tone="running">{t({ en: 'Following', zh: '跟踪中' })}</Badge>
      ) : link === 'off' ? null : (
        <Badge tone={link === 'lost' ? 'attention' : 'starting'}>
          {link === 'lost'
            ? t({ en: 'Reconnecting', zh: '正在重新连接' })
            : t({ en: 'Connecting', zh: '正在连接' })}
        </Badge>
      )}
    </span>
  );
}

/** Shortcuts shown when no node is selected. */
function Start({ nodes, onChoose }: { nodes: LogNode[]; onChoose: (aliases: string[]) => void }) {
  const t = useT();
  const roles = (Object.keys(roleWords) as LogNode['role'][]).filter((role) =>
    nodes.some((node) => node.role === role),
  );
  const of = (role: LogNode['role']) => nodes.filter((node) => node.role === role).map(({ alias }) => alias);
  return (
    <EmptyState
      title={t({ en: 'Select nodes to see their logs', zh: '请选择要查看日志的节点' })}
      action={
        <div className="flex flex-wrap justify-center gap-2">
          {nodes.length <= maxNodes ? (
            <Button kind="primary" onClick={() => onChoose(nodes.map(({ alias }) => alias))}>
              {t({ en: 'All nodes', zh: '全部节点' })} ({nodes.length})
            </Button>
          ) : null}
          {roles.map((role) => (
            <Button key={role} onClick={() => onChoose(of(role).slice(0, maxNodes))}>
              {t(roleWords[role])} ({Math.min(of(role).length, maxNodes)})
            </Button>
          ))}
        </div>
      }
    >
      {t({
        en: 'Logs of several nodes are merged by time. You can also read the log of a stopped node.',
        zh: '多个节点的日志按时间合并显示。已停止节点的日志也可以查看。',
      })}
    </EmptyState>
  );
}
