'use client';

import { useRequest } from '@/components/form/use-request';
import { Pending } from '@/components/operations/configure/pending';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import { tablePath } from '@/lib/workspace/data/address';

const max = 50;

interface Props {
  clusterId: string;
  /** The nodes that are down at the same time. */
  nodes: string[];
  /** Also shows a message while the check is running and when nothing would be lost. */
  reassures?: boolean;
}

/** Lists the tables that lose their last replica while the nodes are down. */
export function LostTables({ clusterId, nodes, reassures }: Props) {
  const t = useT();
  const node = nodes.join(', ');
  // In a review, the list must not change under a ticked box.
  const options = reassures ? {} : { meta: { isKept: true }, gcTime: 0, refetchOnReconnect: false };
  const { data: hit, error } = useRequest('listTablesOnlyOn', { clusterId, nodes: nodes.join() }, options);
  if (!reassures && !hit?.length) return null;
  if (error || !hit)
    return (
      <Pending error={error} label={{ en: 'querying the leader controller…', zh: '正在查询 leader…' }} />
    );
  if (hit.length === 0)
    return (
      <Notice
        kind="ok"
        title={t({
          en: `All data stays readable while ${node} is down`,
          zh: `${node} 停止后，所有数据仍可读取`,
        })}
      >
        {t({
          en: 'Every partition has a replica on another running data node.',
          zh: '每个分区在其他运行中的数据节点上都有副本。',
        })}
      </Notice>
    );
  return (
    <Notice
      kind="warning"
      title={t({
        en: `Parts of ${counted(hit.length, 'table')} cannot be read while ${node} is down`,
        zh: `${node} 停止后，${hit.length} 张表的部分数据将无法读取`,
      })}
    >
      <ul>
        {hit.slice(0, max).map(({ label, table, partitions }) => (
          <li key={label} className="wrap-anywhere">
            {table ? (
              <Link className="text-accent underline" href={tablePath(clusterId, table)}>
                {label}
              </Link>
            ) : (
              label
            )}{' '}
            {partitions === 0
              ? t({ en: 'table schema', zh: '表定义' })
              : t({
                  en: `${counted(partitions, 'partition')}`,
                  zh: `${partitions} 个分区`,
                })}
          </li>
        ))}
        {hit.length > max ? <li>…</li> : null}
      </ul>
    </Notice>
  );
}
