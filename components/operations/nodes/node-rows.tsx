'use client';

import { type ReactNode, useId } from 'react';
import { roleWords } from '@/components/monitoring/picture/role-words';
import { Link } from '@/components/ui/link';
import { Table, Td } from '@/components/ui/table';
import { useT } from '@/lib/core/i18n/client';
import type { NodeMemory, SizedNode, Sizing } from '@/lib/core/topology/change-nodes-memory';
import { isWorker } from '@/lib/core/topology/nodes';

const cell =
  'h-7 rounded border border-line-strong bg-panel px-1.5 font-mono text-sm aria-invalid:border-failed';

interface Props {
  clusterId: string;
  nodes: SizedNode[];
  sizing: Sizing;
  onChange: (nodes: SizedNode[]) => void;
}

/** The nodes that a dialog would add, with editable suggestions for alias, port and memory. */
export function NodeRows({ clusterId, nodes, sizing, onChange }: Props): ReactNode {
  const t = useT();
  const set = (index: number, change: Partial<SizedNode>) =>
    onChange(nodes.map((node, at) => (at === index ? { ...node, ...change } : node)));
  if (nodes.length === 0) return null;
  const heads = [
    t({ en: 'Alias', zh: '别名' }),
    t({ en: 'Role', zh: '类型' }),
    t({ en: 'Host', zh: '主机' }),
    t({ en: 'Port', zh: '端口' }),
    t({ en: 'Memory (GB)', zh: '内存（GB）' }),
  ];
  return (
    <>
      <Table label={t({ en: 'Nodes to add', zh: '待添加的节点' })} heads={heads}>
        {nodes.map((node, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: alias and port are what is being typed, the row is the only stable identity
          <tr key={at} className="*:align-baseline">
            <Td className="px-1.5 py-1">
              <input
                className={`${cell} w-40`}
                aria-label={t({ en: `Alias of node ${at + 1}`, zh: `第 ${at + 1} 个节点的别名` })}
                value={node.alias}
                onChange={(e) => set(at, { alias: e.target.value.trim() })}
              />
            </Td>
            <Td className="whitespace-nowrap">{t(roleWords[node.role])}</Td>
            <Td className="font-mono text-sm">{node.host}</Td>
            <Td className="px-1.5 py-1">
              <input
                className={`${cell} w-20`}
                type="number"
                min={1}
                max={65535}
                aria-label={t({ en: `Port of node ${at + 1}`, zh: `第 ${at + 1} 个节点的端口` })}
                value={node.port}
                onChange={(e) => set(at, { port: Math.trunc(Number(e.target.value)) })}
              />
            </Td>
            {isWorker(node) ? (
              <Td className="w-56 px-1.5 py-1">
                <MemoryField
                  number={at + 1}
                  memory={sizing.memory[at]}
                  onType={(memory) => set(at, { memory })}
                />
              </Td>
            ) : (
              <Td className="font-mono text-sm">{sizing.memory[at]?.value || '–'}</Td>
            )}
          </tr>
        ))}
      </Table>
      <HostMemory clusterId={clusterId} hosts={sizing.hosts} />
    </>
  );
}

interface FieldProps {
  number: number;
  memory: NodeMemory | undefined;
  onType: (value: string) => void;
}

function MemoryField({ number, memory, onType }: FieldProps): ReactNode {
  const t = useT();
  const id = useId();
  return (
    <>
      <input
        className={`${cell} w-20`}
        inputMode="decimal"
        aria-label={t({ en: `Memory of node ${number}, in GB`, zh: `第 ${number} 个节点的内存（GB）` })}
        aria-invalid={memory?.problem && true}
        aria-describedby={id}
        placeholder={t({ en: 'not set', zh: '未设置' })}
        value={memory?.value ?? ''}
        onChange={(e) => onType(e.target.value.normalize('NFKC').trim())}
      />
      <p id={id} aria-live="polite" className="not-empty:pt-1 text-sm text-failed">
        {memory?.problem ? t(memory.problem) : null}
      </p>
    </>
  );
}

/** How much of each host its nodes may use after the change. */
function HostMemory({ clusterId, hosts }: { clusterId: string; hosts: Sizing['hosts'] }): ReactNode {
  const t = useT();
  if (hosts.length === 0) return null;
  const sums = hosts.map(({ address, gb, ram }) =>
    t({ en: `${gb} of ${ram} GB on ${address}`, zh: `${address} 上 ${gb} / ${ram} GB` }),
  );
  return (
    <p className="text-sm text-muted">
      {t({
        en: `All nodes together may then use ${sums.join(', ')}. `,
        zh: `添加后各节点的内存上限合计：${sums.join('，')}。`,
      })}
      {hosts.some(({ isTight }) => isTight) ? (
        <>
          {t({ en: 'That is above the recommended 85%. ', zh: '已超过建议的 85%。' })}
          <Link
            className="text-accent underline"
            href={`/clusters/${clusterId}/config/nodes?parameter=maxMemSize`}
          >
            {t({ en: 'Lower the other nodes’ memory', zh: '调低其他节点的内存' })}
          </Link>
        </>
      ) : null}
    </p>
  );
}
