'use client';

import { useFields } from '@/components/form/use-fields';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import { Options, SelectField } from '@/components/ui/field';
import { Table, Td } from '@/components/ui/table';
import { grouped } from '@/lib/core/format/exact';
import { formatBytes } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import { counted } from '@/lib/core/text';
import type { RebalanceShown } from '@/lib/operations/replicas/rebalance';
import { SizeBar } from './balance-panel';

const verb = { en: 'Rebalance', zh: '再平衡' };

function RebalancePlan({ nodes, routes, batches }: RebalanceShown) {
  const t = useT();
  const max = Math.max(...nodes.flatMap(({ before, after }) => [before, after]));
  const total = (of: 'chunks' | 'bytes') => routes.reduce((sum, route) => sum + route[of], 0);
  const count = total('chunks');
  const size = formatBytes(total('bytes'));
  const nodeHeads = [
    { en: 'Data node', zh: '数据节点' },
    { en: 'Now', zh: '当前' },
    { en: 'Afterwards', zh: '再平衡后' },
  ];
  const routeHeads = [
    { en: 'From', zh: '源节点' },
    { en: 'To', zh: '目标节点' },
    { en: 'Replicas', zh: '副本数' },
    { en: 'Size', zh: '大小' },
  ];
  const moves = t({ en: 'Moves by node', zh: '各节点间的迁移' });
  return (
    <>
      <Table label={t({ en: 'Data before and after', zh: '再平衡前后的数据量' })} heads={nodeHeads.map(t)}>
        {nodes
          .toSorted((a, b) => a.alias.localeCompare(b.alias, 'en', { numeric: true }))
          .map(({ alias, before, after }) => (
            <tr key={alias}>
              <Td className="w-1/5">{alias}</Td>
              <SizeBar label={alias} bytes={before} max={max} />
              <SizeBar label={alias} bytes={after} max={max} />
            </tr>
          ))}
      </Table>
      {routes.length > 0 ? (
        <>
          <p>
            {t({
              en: `Deck will move ${counted(count, 'replica')} (${size}) in ${counted(batches, 'batch', 'batches')}. Each replica is copied to its new node before it is deleted from its old node.`,
              zh: `将分 ${batches} 批迁移 ${count} 个副本，共 ${size}。每个副本复制完成后才会删除原副本。`,
            })}
          </p>
          <details>
            <summary className="cursor-pointer">{moves}</summary>
            <Table label={moves} heads={routeHeads.map(t)}>
              {routes.map(({ from, to, chunks, bytes }) => (
                <tr key={`${from} ${to}`}>
                  <Td>{from}</Td>
                  <Td>{to}</Td>
                  <Td className="tabular-nums">{grouped(chunks)}</Td>
                  <Td className="tabular-nums">{formatBytes(bytes)}</Td>
                </tr>
              ))}
            </Table>
          </details>
        </>
      ) : null}
    </>
  );
}

/** Reviews and starts a rebalance. */
export default function RebalanceDialog({ clusterId, onClose }: { clusterId: string; onClose: () => void }) {
  const t = useT();
  // No value can be wrong.
  const form = useFields({ batchSize: 100 });
  return (
    <OperationDialog
      kind="rebalance"
      input={{ clusterId, ...form.values }}
      title={t({ en: 'Rebalance the data nodes', zh: '数据再平衡' })}
      verb={verb}
      onClose={onClose}
      fields={form}
      form={
        <SelectField
          label={{ en: 'Replicas per batch', zh: '每批副本数' }}
          help={{
            en: 'Deck moves replicas in batches, and you can pause after any batch. If the move would take more than 50 batches, Deck increases the batch size.',
            zh: '每批结束后都可以暂停任务。批数超过 50 时，Deck 会自动增大每批的数量。',
          }}
          {...form.field('batchSize')}
          onChange={(e) => form.set({ batchSize: Number(e.target.value) })}
        >
          <Options of={['20', '100', '1000']} />
        </SelectField>
      }
    >
      {(shown) => (shown ? <RebalancePlan {...shown} /> : null)}
    </OperationDialog>
  );
}
