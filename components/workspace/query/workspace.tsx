'use client';

import { Plus, X } from 'lucide-react';
import { useEffect } from 'react';
import { useRequest } from '@/components/form/use-request';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { useLiveCluster } from '@/components/monitoring/status/use-live';
import { Button } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { EmptyState } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';
import { DatabaseTree, useDatabases } from './database-tree';
import type { Word } from './language';
import { PastQueries } from './past-queries';
import { QueryPane } from './query-pane';
import { useQueryTabs } from './tabs';

const selectFrom = (database: string, table: string) =>
  `select top 100 * from loadTable("${database}", "${table}")`;

/** Returns a node's completions: its functions and tables. */
function useWords(clusterId: string, node: string, tables: { path: string; tables: string[] }[]): Word[] {
  const { data = [] } = useRequest(
    'listNodeFunctions',
    { clusterId, alias: node },
    { enabled: node !== '', staleTime: Number.POSITIVE_INFINITY, retry: 0 },
  );
  const loads = tables.flatMap(({ path, tables: names }) =>
    names.map((name): Word => ({ label: `loadTable("${path}", "${name}")`, type: 'class' })),
  );
  return [...data, ...loads];
}

interface Props {
  clusterId: string;
  userId: string;
  /** Data and compute nodes of the cluster. */
  nodes: string[];
  /** Change control blocks scripts. */
  isLocked: boolean;
  /** The table to open initially. */
  table?: { database: string; name: string } | undefined;
}

/** The query workspace: scripts in tabs, each with its own session on a node. */
export function Workspace({ clusterId, userId, nodes: all, table, isLocked }: Props) {
  const t = useT();
  const { controllers } = useCapabilities();
  const { tabs, current, open, begin, change, close, show } = useQueryTabs(userId, clusterId);
  const live = useLiveCluster(clusterId)?.nodes;
  const running = all.filter((alias) =>
    live?.some((node) => node.alias === alias && node.health === 'running'),
  );
  const [first = ''] = running;
  const node = tabs.find(({ id }) => id === current)?.node ?? first;
  const tree = useDatabases(clusterId, running.includes(node) ? node : first);
  const words = useWords(clusterId, running.includes(node) ? node : first, tree.data ?? []);
  const wanted = table && selectFrom(table.database, table.name);
  // biome-ignore lint/correctness/useExhaustiveDependencies: once, when the page opens and nodes are known
  useEffect(() => {
    if (first) begin(first, wanted);
  }, [first === '', wanted]);
  if (!first && tabs.length === 0)
    return (
      <EmptyState
        title={t(
          controllers
            ? { en: 'No data or compute node is running', zh: '当前没有运行中的数据节点或计算节点' }
            : { en: 'The server is not running', zh: '节点未运行' },
        )}
      >
        {t({
          en: 'To run queries, start a node on the Overview tab.',
          zh: '请先在“概览”页启动节点，再执行查询。',
        })}
      </EmptyState>
    );
  const tabClass = 'rounded-t border border-b-0 px-3 py-1';
  return (
    <div className="grid items-start gap-4 xl:grid-cols-[minmax(0,1fr)_18rem]">
      <div className="min-w-0">
        <ul aria-label={t({ en: 'Scripts', zh: '脚本' })} className="flex flex-wrap items-end gap-1">
          {tabs.map(({ id, number }) => (
            <li
              key={id}
              className={cx(
                tabClass,
                id === current ? 'border-line bg-panel font-semibold' : 'border-transparent',
              )}
            >
              <button type="button" aria-pressed={id === current} onClick={() => show(id)}>
                {t({ en: `Script ${number}`, zh: `脚本 ${number}` })}
              </button>{' '}
              <button
                type="button"
                className="align-middle text-muted hover:text-ink"
                aria-label={t({ en: `Close script ${number}`, zh: `关闭脚本 ${number}` })}
                onClick={() => close(id)}
              >
                <X aria-hidden className="size-3.5" />
              </button>
            </li>
          ))}
          <li>
            <Button small kind="quiet" onClick={() => open(node, '')}>
              <Plus aria-hidden className="size-3.5" />
              {t({ en: 'New', zh: '新建' })}
            </Button>
          </li>
        </ul>
        {tabs.map((tab) => (
          <div key={tab.id} hidden={tab.id !== current}>
            <QueryPane
              clusterId={clusterId}
              tab={tab}
              nodes={running.includes(tab.node) ? running : [tab.node, ...running]}
              words={words}
              isLocked={isLocked}
              onChange={(part) => change(tab.id, part)}
            />
          </div>
        ))}
      </div>
      <div className="flex flex-col gap-4">
        <div>
          <DatabaseTree tree={tree} onPick={(database, name) => open(node, selectFrom(database, name))} />
        </div>
        <PastQueries
          clusterId={clusterId}
          onPick={(past) => open(running.includes(past.node) ? past.node : node, past.script)}
        />
      </div>
    </div>
  );
}
