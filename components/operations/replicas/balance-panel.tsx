'use client';

import { Button } from '@/components/ui/button';
import { Notice } from '@/components/ui/notice';
import { Panel } from '@/components/ui/panel';
import { Progress } from '@/components/ui/progress';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import { grouped } from '@/lib/core/format/exact';
import { formatBytes } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import { BALANCED, imbalance } from '@/lib/operations/replicas/health/summary';
import type { NodeShare } from '@/lib/operations/replicas/health/types';

/** A size with a bar that compares it with the largest one. */
export function SizeBar({ label, bytes, max }: { label: string; bytes: number | undefined; max: number }) {
  if (bytes === undefined) return <Td className="text-muted">—</Td>;
  return (
    <Td title={`${grouped(bytes)} B`}>
      <div className="flex items-center gap-3">
        <span className="w-20 shrink-0 text-right tabular-nums">{formatBytes(bytes)}</span>
        <Progress label={label} value={bytes} max={max} />
      </div>
    </Td>
  );
}

interface Props {
  nodes: NodeShare[];
  measuredAt: number;
  /** Absent for viewers. */
  onRebalance: (() => void) | undefined;
}

/** The amount of data on each data node, with a button to rebalance it. */
export function BalancePanel({ nodes, measuredAt, onRebalance }: Props) {
  const t = useT();
  const title = t({ en: 'Data on each node', zh: '各节点的数据量' });
  const ratio = imbalance(nodes);
  const max = Math.max(0, ...nodes.map(({ bytes }) => bytes ?? 0));
  const uneven = Number.isFinite(ratio)
    ? {
        en: `The fullest data node holds ${ratio.toFixed(2)} times as much data as the emptiest.`,
        zh: `各数据节点中，最大数据量是最小数据量的 ${ratio.toFixed(2)} 倍。`,
      }
    : { en: 'Some data nodes hold no data.', zh: '部分数据节点上没有数据。' };
  const heads = [
    { en: 'Data node', zh: '数据节点' },
    { en: 'Replicas', zh: '副本数' },
    { en: 'Size on disk', zh: '占用空间' },
  ];
  const alone =
    nodes.length < 2 && t({ en: 'The cluster has only one data node', zh: '集群只有一个数据节点' });
  return (
    <Panel
      title={title}
      actions={
        onRebalance ? (
          <Button small kind={ratio > BALANCED ? 'primary' : 'plain'} blocked={alone} onClick={onRebalance}>
            {t({ en: 'Rebalance…', zh: '再平衡…' })}
          </Button>
        ) : undefined
      }
    >
      {ratio > BALANCED ? (
        <div className="border-line border-b px-4 py-3">
          <Notice title={t(uneven)}>
            {t({
              en: 'A rebalance moves replicas to the emptier nodes.',
              zh: '再平衡会将副本迁移到数据较少的节点。',
            })}
          </Notice>
        </div>
      ) : null}
      <Table label={title} heads={heads.map(t)}>
        {nodes.map(({ alias, zone, chunks, bytes }) => (
          <tr key={alias}>
            <Td className="w-64">
              {alias} {zone ? <span className="text-muted">{zone}</span> : null}
            </Td>
            <Td className="w-32 tabular-nums">{chunks === undefined ? '—' : grouped(chunks)}</Td>
            <SizeBar label={alias} bytes={bytes} max={max} />
          </tr>
        ))}
      </Table>
      <p className="px-4 py-2 text-sm text-muted">
        {t({ en: 'Last measured: ', zh: '上次统计：' })}
        <Time at={measuredAt} />
      </p>
    </Panel>
  );
}
