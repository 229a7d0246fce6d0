'use client';

import { Database, Table2 } from 'lucide-react';
import { useRequest } from '@/components/form/use-request';
import { Panel } from '@/components/ui/panel';
import { useT } from '@/lib/core/i18n/client';

/** Returns the databases and tables a node sees. */
export function useDatabases(clusterId: string, alias: string) {
  return useRequest('listNodeDatabases', { clusterId, alias }, { enabled: alias !== '', retry: 0 });
}

const max = 200;

/** Databases with their tables; with `onPick` a table is a button. */
export function DatabaseTree(props: {
  tree: Pick<ReturnType<typeof useDatabases>, 'data' | 'isError'>;
  onPick?: (database: string, table: string) => void;
}) {
  const { tree, onPick } = props;
  const t = useT();
  const muted = 'text-muted';
  return (
    <Panel title={t({ en: 'Databases', zh: '数据库' })} className="self-start">
      <ul className="max-h-[28rem] overflow-y-auto p-3 text-sm">
        {tree.data?.length === 0 ? <li className={muted}>{t({ en: 'None yet', zh: '暂无' })}</li> : null}
        {tree.isError ? (
          <li className={muted}>{t({ en: 'Not available at the moment.', zh: '暂时无法获取。' })}</li>
        ) : null}
        {tree.data?.slice(0, max).map(({ path, tables }) => (
          <li key={path}>
            <span className="flex items-center gap-1.5 font-mono">
              <Database aria-hidden className="size-3.5 shrink-0 text-muted" />
              {path}
            </span>
            <ul className="pl-5">
              {tables.slice(0, max).map((table) => (
                <li key={table} className="flex items-center gap-1.5 font-mono">
                  <Table2 aria-hidden className="size-3.5 shrink-0 text-muted" />
                  {onPick ? (
                    <button
                      type="button"
                      className="text-accent hover:underline"
                      onClick={() => onPick(path, table)}
                    >
                      {table}
                    </button>
                  ) : (
                    table
                  )}
                </li>
              ))}
            </ul>
          </li>
        ))}
        {(tree.data?.length ?? 0) > max ? <li className={muted}>…</li> : null}
      </ul>
    </Panel>
  );
}
