'use client';

import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { shownError, useRequest } from '@/components/form/use-request';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { LostTables } from '@/components/operations/cluster-actions/lost-tables';
import { Button } from '@/components/ui/button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { controlClass, Options } from '@/components/ui/field';
import { Fold } from '@/components/ui/fold';
import { EmptyState, Panel } from '@/components/ui/panel';
import { SearchField } from '@/components/ui/search-field';
import { Spinner } from '@/components/ui/spinner';
import type { RequestName } from '@/lib/api/requests';
import type { RoleName } from '@/lib/core/access/roles';
import { useT } from '@/lib/core/i18n/client';
import { FreeSpace } from './partitions/free-space';
import { useTimeDatabases } from './partitions/requests';
import { Missed } from './parts';
import { TableList } from './table-list';

const figures: RequestName[] = ['listTables', 'getTableFigures', 'listTimePartitions', 'getDatabaseMonths'];

interface Props {
  clusterId: string;
  userRole: RoleName;
  /** Aliases of the data nodes. */
  nodes: string[];
  /** The node preselected under "Impact of stopping". */
  without?: string | undefined;
}

/** A cluster's tables with their sizes, what can be deleted, and the impact of stopping a node. */
export function DataTab({ clusterId, userRole, nodes, without: first = '' }: Props) {
  const t = useT();
  const { replicas } = useCapabilities();
  const [text, setText] = useState('');
  const [without, setWithout] = useState(nodes.includes(first) ? first : '');
  const { data, error, isFetching } = useRequest('listTables', { clusterId });
  // Requested together with the tables, so that both share one scan.
  const timeDatabases = useTimeDatabases(clusterId);
  const queries = useQueryClient();
  const refresh = (): void => {
    for (const name of figures) void queries.invalidateQueries({ queryKey: [name, { clusterId }] });
  };
  const again = (
    <Button small busy={isFetching} onClick={refresh}>
      {t({ en: 'Refresh', zh: '刷新' })}
    </Button>
  );
  if (!data)
    return error ? (
      <div className="flex flex-col items-start gap-3">
        <ErrorNotice error={shownError(error)} />
        {again}
      </div>
    ) : (
      <Spinner label={t({ en: 'loading…', zh: '正在加载…' })} />
    );
  if (data.nodes === 0)
    return (
      <EmptyState
        title={t(
          replicas
            ? { en: 'No data node is running', zh: '当前没有运行中的数据节点' }
            : { en: 'The server is not running', zh: '节点未运行' },
        )}
        action={again}
      >
        {t({
          en: 'Databases and tables appear here once you start the node on the Overview tab.',
          zh: '在“概览”页启动节点后，此处会显示数据库和表。',
        })}
      </EmptyState>
    );
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  const matches = (path: string) => words.every((word) => path.toLowerCase().includes(word));
  const tables = data.tables.filter(({ database, name }) => matches(`${database}/${name}`));
  const withTables = new Set(tables.map(({ database }) => database));
  return (
    <div className="flex flex-col gap-3">
      <div className="flex flex-wrap items-center gap-3">
        <SearchField
          label={t({ en: 'Filter by database or table', zh: '按数据库或表名筛选' })}
          value={text}
          onChange={setText}
        />
        {replicas ? (
          <label className="flex items-center gap-2 whitespace-nowrap">
            {t({ en: 'Impact of stopping', zh: '停止节点的影响' })}
            <select
              className={`${controlClass} w-44`}
              value={without}
              onChange={(e) => setWithout(e.target.value)}
            >
              <option value="">{t({ en: 'choose a node', zh: '选择节点' })}</option>
              <Options of={nodes} />
            </select>
          </label>
        ) : null}
        <span className="ml-auto">{again}</span>
      </div>
      {error ? <ErrorNotice error={shownError(error)} /> : null}
      {without ? <LostTables clusterId={clusterId} nodes={[without]} reassures /> : null}
      <Missed missed={(timeDatabases.data ?? data).missed} />
      <FreeSpace
        clusterId={clusterId}
        userRole={userRole}
        list={timeDatabases}
        matches={(database) => withTables.has(database) || matches(database)}
      />
      <Panel
        title={
          <>
            {t({ en: 'Tables', zh: '数据表' })}{' '}
            <span className="font-normal text-muted">{data.tables.length}</span>
          </>
        }
      >
        {tables.length > 0 ? (
          <TableList key={text} clusterId={clusterId} tables={tables} />
        ) : (
          <p className="px-4 py-3 text-muted">
            {data.tables.length > 0
              ? t({ en: 'No matching tables.', zh: '没有名称匹配的表。' })
              : t({
                  en: 'No tables yet. Create one on the Data → Query page.',
                  zh: '暂无数据表，可在“数据 → 查询”页创建。',
                })}
          </p>
        )}
      </Panel>
      {data.empty.length > 0 ? (
        <Fold
          title={t({ en: 'Databases without tables', zh: '没有表的数据库' })}
          hint={String(data.empty.length)}
        >
          <p className="wrap-anywhere text-sm">{data.empty.join(', ')}</p>
        </Fold>
      ) : null}
    </div>
  );
}
