'use client';

import { useRequest } from '@/components/form/use-request';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { useLiveCluster } from '@/components/monitoring/status/use-live';
import { Pending } from '@/components/operations/configure/pending';
import { HostLabel } from '@/components/ui/host-names';
import { Link } from '@/components/ui/link';
import { Panel } from '@/components/ui/panel';
import { Table, Td, Th } from '@/components/ui/table';
import { bytes, count } from '@/lib/core/format/figures';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { tableQuery } from '@/lib/workspace/data/address';
import type { TableDetail, TableRef } from '@/lib/workspace/data/types';
import { FirstRows } from './first-rows';
import { PartitionList } from './partition-list';
import { Figure, Missed } from './parts';

function Facts({ schema, rows, nodes }: TableDetail) {
  const t = useT();
  const { replicas } = useCapabilities();
  const size = nodes.reduce((sum, node) => sum + node.bytes, 0);
  const facts: { name: Text; value: string }[] = [
    { name: { en: 'Rows', zh: '行数' }, value: String(count(rows)?.short ?? '') },
    {
      name: replicas
        ? { en: 'On disk, all replicas', zh: '占用空间（含副本）' }
        : { en: 'On disk', zh: '占用空间' },
      value: String(bytes(size)?.short ?? ''),
    },
    { name: { en: 'Engine', zh: '存储引擎' }, value: schema.engine },
    {
      name: { en: 'Partitioned by', zh: '分区列' },
      value:
        schema.partitionedBy
          .map(({ column, scheme }) => (scheme ? `${column} (${scheme})` : column))
          .join(', ') || t({ en: 'not partitioned', zh: '维度表，不分区' }),
    },
    { name: { en: 'Sorted by', zh: '排序列' }, value: schema.sortColumns.join(', ') },
    { name: { en: 'Comment', zh: '注释' }, value: schema.comment },
  ];
  return (
    <dl className="flex flex-wrap gap-x-8 gap-y-2">
      {facts
        .filter(({ value }) => value !== '')
        .map(({ name, value }) => (
          <div key={name.en}>
            <dt className="text-sm text-muted">{t(name)}</dt>
            <dd className="wrap-anywhere">{value}</dd>
          </div>
        ))}
    </dl>
  );
}

function Columns({ schema }: Pick<TableDetail, 'schema'>) {
  const t = useT();
  const heads = [
    { en: 'Column', zh: '列' },
    { en: 'Type', zh: '类型' },
    { en: 'Comment', zh: '注释' },
  ];
  return (
    <Panel
      title={
        <>
          {t({ en: 'Columns', zh: '列' })}{' '}
          <span className="font-normal text-muted">{schema.columns.length}</span>
        </>
      }
    >
      <div className="max-h-96 overflow-y-auto">
        <Table label={t({ en: 'Columns', zh: '列' })} heads={heads.map(t)}>
          {schema.columns.map(({ name, type, comment }) => (
            <tr key={name}>
              <Td className="font-mono text-sm">{name}</Td>
              <Td className="font-mono text-sm">{type}</Td>
              <Td>{comment}</Td>
            </tr>
          ))}
        </Table>
      </div>
    </Panel>
  );
}

function Nodes({ clusterId, nodes }: Pick<TableDetail, 'nodes'> & { clusterId: string }) {
  const t = useT();
  const live = useLiveCluster(clusterId)?.nodes;
  const heads = [
    { en: 'Data node', zh: '数据节点' },
    { en: 'Host', zh: '主机' },
    { en: 'Partitions', zh: '分区数' },
    { en: 'Rows', zh: '行数' },
    { en: 'On disk', zh: '占用空间' },
  ];
  return (
    <Panel title={t({ en: 'Replicas by node', zh: '副本分布' })}>
      {nodes.length === 0 ? (
        <p className="px-4 py-3 text-muted">
          {t({ en: 'No node has reported rows of this table.', zh: '没有节点报告该表的数据。' })}
        </p>
      ) : (
        <Table label={t({ en: 'Replicas by node', zh: '副本分布' })}>
          <thead>
            <tr>
              {heads.map((head, i) => (
                <Th key={head.en} className={i > 1 ? 'text-right' : undefined}>
                  {t(head)}
                </Th>
              ))}
            </tr>
          </thead>
          <tbody>
            {nodes.map((node) => (
              <tr key={node.node}>
                <Td>{node.node}</Td>
                <Td className="font-mono text-sm">
                  <HostLabel address={live?.find(({ alias }) => alias === node.node)?.host ?? '–'} />
                </Td>
                <Figure shown={count(node.partitions)} />
                <Figure shown={count(node.rows)} />
                <Figure shown={bytes(node.bytes)} />
              </tr>
            ))}
          </tbody>
        </Table>
      )}
    </Panel>
  );
}

/** One table: its structure, the location and state of its replicas, and its first rows. */
export function TableView(props: { clusterId: string; table: TableRef; mayRead: boolean }) {
  const { clusterId, table, mayRead } = props;
  const t = useT();
  const { replicas } = useCapabilities();
  const { data, error } = useRequest('getTable', { clusterId, ...table });
  return (
    <div className="flex flex-col gap-3">
      <header>
        <Link className="text-sm text-accent underline" href={`/clusters/${clusterId}/data`}>
          {t({ en: 'All tables', zh: '全部数据表' })}
        </Link>
        <h2 className="wrap-anywhere font-semibold text-base">
          {table.name} <span className="font-normal text-muted">{table.database}</span>
        </h2>
        {mayRead ? (
          <Link
            className="text-sm text-accent underline"
            href={`/clusters/${clusterId}/query?${tableQuery(table)}`}
          >
            {t({ en: 'Query this table', zh: '查询该表' })}
          </Link>
        ) : null}
      </header>
      {error || !data ? <Pending error={error} label={{ en: 'loading…', zh: '正在加载…' }} /> : null}
      {data ? (
        <>
          <Facts {...data} />
          <Missed missed={data.missed} />
          <div className="grid items-start gap-3 xl:grid-cols-2">
            <Columns schema={data.schema} />
            {replicas ? <Nodes clusterId={clusterId} nodes={data.nodes} /> : null}
          </div>
          <FirstRows clusterId={clusterId} table={table} mayRead={mayRead} />
          {data.mark || !data.schema.ownChunks ? (
            <PartitionList
              clusterId={clusterId}
              table={{ ...table, ...(data.mark && { mark: data.mark }) }}
            />
          ) : null}
        </>
      ) : null}
    </div>
  );
}
