'use client';

import type { ReactNode } from 'react';
import { Badge } from '@/components/ui/badge';
import { FoldRow } from '@/components/ui/fold-row';
import { Table, Td } from '@/components/ui/table';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { StreamsView } from '@/lib/monitoring/streams/view-types';
import { StateBadge } from './paths-table';
import { amount, depthWord, errorWord, stateWord } from './words';

const mono = 'max-w-96 break-words font-mono text-sm';
const nodeWord: Text = { en: 'Node', zh: '节点' };

interface Filtered {
  isFiltered: boolean;
}

interface Props extends Filtered {
  hasFailures?: boolean;
  title: Text;
  heads: Text[];
  total: number;
  children: ReactNode[];
}

function WorstRows({ title, heads, total, hasFailures, isFiltered, children }: Props) {
  const t = useT();
  if (total === 0) return null;
  return (
    <FoldRow
      title={t(title)}
      open={isFiltered}
      hint={
        <>
          {amount(total)}{' '}
          {hasFailures ? <Badge tone="failed">{t({ en: 'with failures', zh: '存在故障' })}</Badge> : null}
        </>
      }
    >
      <Table label={t(title)} heads={heads.map((head) => t(head))}>
        {children}
      </Table>
      {total > children.length ? (
        <p className="px-4 py-2 text-sm text-muted">
          {t({
            en: `The worst ${children.length} of ${amount(total)}. Use the filter to find others.`,
            zh: `共 ${amount(total)} 项，仅显示状况最差的 ${children.length} 项。其余请通过筛选查找。`,
          })}
        </p>
      ) : null}
    </FoldRow>
  );
}

export function EnginesTable({ rows, total, isFiltered }: StreamsView['engines'] & Filtered) {
  return (
    <WorstRows
      title={{ en: 'Engines and graphs', zh: '引擎与流图' }}
      heads={[stateWord, { en: 'Name', zh: '名称' }, { en: 'Type', zh: '类型' }, nodeWord, errorWord]}
      isFiltered={isFiltered}
      hasFailures={rows.some(({ isFailed, isCurrent }) => isFailed && isCurrent)}
      total={total}
    >
      {rows.map(({ node, name, type, status, isFailed, isCurrent, error }) => (
        <tr key={`${node} ${type} ${name}`}>
          <Td>
            {isCurrent ? (
              <Badge
                tone={isFailed ? 'failed' : status === 'OK' || status === 'running' ? 'running' : 'plain'}
              >
                {status || '—'}
              </Badge>
            ) : (
              <StateBadge state="unknown" />
            )}
          </Td>
          <Td className={mono}>{name}</Td>
          <Td>{type}</Td>
          <Td className={mono}>{node || '—'}</Td>
          <Td className={mono}>{error}</Td>
        </tr>
      ))}
    </WorstRows>
  );
}

export function QueuesTable({ rows, total, isFiltered }: StreamsView['queues'] & Filtered) {
  const t = useT();
  return (
    <WorstRows
      title={{ en: 'Publishing and persistence queues', zh: '发布队列与持久化队列' }}
      heads={[
        nodeWord,
        { en: 'Tables', zh: '流数据表' },
        { en: '→ Receiver', zh: '→ 接收方' },
        depthWord,
        { en: 'Limit', zh: '上限' },
      ]}
      isFiltered={isFiltered}
      total={total}
    >
      {rows.map(({ node, kind, to, tables, depth, limit, isCurrent }) => (
        <tr key={`${node} ${kind} ${to}`}>
          <Td className={mono}>{node}</Td>
          <Td className={mono}>{tables}</Td>
          <Td className={mono}>
            {kind === 'publish' ? to : t({ en: `disk (worker ${to})`, zh: `磁盘（线程 ${to}）` })}
          </Td>
          <Td>{isCurrent ? amount(depth) : <StateBadge state="unknown" />}</Td>
          <Td>{amount(limit)}</Td>
        </tr>
      ))}
    </WorstRows>
  );
}
