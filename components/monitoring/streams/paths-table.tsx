'use client';

import { Badge } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { Table, Td } from '@/components/ui/table';
import { ago } from '@/lib/core/format/when';
import { useT } from '@/lib/core/i18n/client';
import type { PathRow, PathState } from '@/lib/monitoring/streams/view-types';
import { amount, depthWord, dismissWord, errorWord, rateWord, stateWord, stateWords } from './words';

interface Props {
  rows: PathRow[];
  now: number;
  onOpen: (path: PathRow) => void;
  onDismiss?: (path: PathRow) => void;
}

export function StateBadge({ state, count }: { state: PathState; count?: number }) {
  const t = useT();
  const { name, tone, means } = stateWords[state];
  return (
    <span title={t(means)}>
      <Badge tone={tone}>{count === undefined ? t(name) : `${t(name)} ${amount(count)}`}</Badge>
    </span>
  );
}

const heads = [
  stateWord,
  { en: 'Table', zh: '流数据表' },
  { en: '→ Subscriber', zh: '→ 订阅端' },
  { en: 'Engines on its node', zh: '该节点的引擎' },
  depthWord,
  rateWord,
  { en: 'Failed', zh: '失败数' },
  errorWord,
  { en: 'Read', zh: '读取时间' },
];

function Engines({ total, failed }: PathRow['engines']) {
  const t = useT();
  if (failed === 0) return <>{total || '—'}</>;
  return (
    <Badge tone="failed">
      {t({ en: `${failed} of ${total} failed`, zh: `${total} 个中 ${failed} 个故障` })}
    </Badge>
  );
}

/** One row for each subscription. */
export function PathsTable({ rows, now, onOpen, onDismiss }: Props) {
  const t = useT();
  return (
    <Table label={t({ en: 'Subscriptions', zh: '订阅' })} heads={heads.map((head) => t(head))}>
      {rows.map((row) => (
        <tr key={`${row.node} ${row.topic}`}>
          <Td>
            <StateBadge state={row.state} />
          </Td>
          <Td className="max-w-56 break-words font-mono text-sm">
            {row.table}
            <p className="text-muted">{row.publisher}</p>
          </Td>
          <Td className="max-w-56 break-words font-mono text-sm">
            <button
              type="button"
              className="max-w-full text-left text-accent hover:underline"
              onClick={() => onOpen(row)}
            >
              {row.action || t({ en: '(unnamed)', zh: '（未命名）' })}
            </button>
            <p className="text-muted">{row.node}</p>
          </Td>
          <Td>
            <Engines {...row.engines} />
          </Td>
          <Td>{amount(row.depth)}</Td>
          <Td>{amount(row.rate)}</Td>
          <Td>{amount(row.failed)}</Td>
          <Td className="max-w-72">
            <p className="line-clamp-2 break-words font-mono text-xs">{row.error}</p>
            {row.state === 'lost' && onDismiss ? (
              <Button small onClick={() => onDismiss(row)}>
                {t(dismissWord)}
              </Button>
            ) : null}
          </Td>
          <Td className="whitespace-nowrap text-muted">{row.at ? t(ago(now - row.at)) : '—'}</Td>
        </tr>
      ))}
    </Table>
  );
}
