'use client';

import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { post } from '@/components/form/requests';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { Link } from '@/components/ui/link';
import { Spinner } from '@/components/ui/spinner';
import { Table, Td, Th } from '@/components/ui/table';
import { bytes, count } from '@/lib/core/format/figures';
import { useT } from '@/lib/core/i18n/client';
import { tablePath } from '@/lib/workspace/data/address';
import type { TableLine } from '@/lib/workspace/data/types';
import { Figure, Pager } from './parts';

const size = 15;
type Order = 'size' | 'name';

const nameOf = ({ database, name }: TableLine) => `${database}/${name}`;

/** A column header that sorts by its column. */
function SortHead(props: { order: Order; by: Order; onSort: (by: Order) => void; text: string; end?: true }) {
  const { order, by, onSort, text, end } = props;
  const direction = by === 'size' ? 'descending' : 'ascending';
  return (
    <Th aria-sort={order === by ? direction : undefined} className={end && 'text-right'}>
      <button type="button" className="hover:text-ink" onClick={() => onSort(by)}>
        {text} <span aria-hidden>{order === by ? (by === 'size' ? '↓' : '↑') : ''}</span>
      </button>
    </Th>
  );
}

/** A paged list of tables. Statistics that need a query per table are fetched only for the current page. */
export function TableList({ clusterId, tables }: { clusterId: string; tables: TableLine[] }) {
  const t = useT();
  const { replicas } = useCapabilities();
  const [order, setOrder] = useState<Order>('size');
  const [offset, setOffset] = useState(0);
  const sorted =
    order === 'size' ? tables : [...tables].sort((a, b) => nameOf(a).localeCompare(nameOf(b), 'en'));
  const from = offset < sorted.length ? offset : 0;
  const shown = sorted.slice(from, from + size);
  const refs = shown.map(({ database, name, mark }) => ({ database, name, ...(mark && { mark }) }));
  const { data: figures, isPending } = useQuery({
    queryKey: ['getTableFigures', { clusterId, tables: refs }],
    queryFn: async ({ signal }) => {
      const found = await post('getTableFigures', { clusterId, tables: refs }, signal);
      return new Map(shown.map((table, i) => [nameOf(table), found[i]]));
    },
    enabled: shown.length > 0,
    placeholderData: keepPreviousData,
    staleTime: 60_000,
    // The user may be coming back from a run that deleted or restored rows.
    refetchOnMount: 'always',
  });
  const sort = (by: Order) => {
    setOrder(by);
    setOffset(0);
  };
  const meanwhile = isPending ? '…' : '—';
  return (
    <>
      <Table label={t({ en: 'Tables', zh: '数据表' })}>
        <thead>
          <tr>
            <SortHead order={order} by="name" onSort={sort} text={t({ en: 'Table', zh: '表' })} />
            <Th className="text-right">{t({ en: 'Rows', zh: '行数' })}</Th>
            <SortHead
              order={order}
              by="size"
              onSort={sort}
              text={t(
                replicas
                  ? { en: 'On disk, all replicas', zh: '占用空间（含副本）' }
                  : { en: 'On disk', zh: '占用空间' },
              )}
              end
            />
            <Th className="text-right">{t({ en: 'Partitions', zh: '分区数' })}</Th>
            <Th>{t({ en: 'Engine', zh: '存储引擎' })}</Th>
          </tr>
        </thead>
        <tbody>
          {shown.map((table) => {
            const known = figures?.get(nameOf(table));
            return (
              <tr key={nameOf(table)}>
                <Td className="w-1/2 wrap-anywhere">
                  <Link className="text-accent underline" href={tablePath(clusterId, table)}>
                    {table.name}
                  </Link>{' '}
                  <span className="text-muted">{table.database}</span>
                  {known?.problem ? <p className="text-sm text-failed">{t(known.problem)}</p> : null}
                </Td>
                <Figure shown={count(known?.rows)} meanwhile={meanwhile} />
                <Figure shown={bytes(table.bytes)} />
                <Figure shown={count(known?.partitions)} meanwhile={meanwhile} />
                <Td>{known?.engine ?? (isPending ? <Spinner /> : '—')}</Td>
              </tr>
            );
          })}
        </tbody>
      </Table>
      <Pager offset={from} shown={shown.length} total={sorted.length} size={size} onGo={setOffset} />
    </>
  );
}
