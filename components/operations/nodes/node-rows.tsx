'use client';

import { roleWords } from '@/components/monitoring/picture/role-words';
import { Table, Td } from '@/components/ui/table';
import { useT } from '@/lib/core/i18n/client';
import type { NewNode } from '@/lib/core/topology/change-nodes';

const cell = 'h-7 rounded border border-line-strong bg-panel px-1.5 font-mono text-[13px]';

/** The nodes that a dialog would add, with editable suggestions for alias and port. */
export function NodeRows({ nodes, onChange }: { nodes: NewNode[]; onChange: (nodes: NewNode[]) => void }) {
  const t = useT();
  const set = (index: number, change: Partial<NewNode>) =>
    onChange(nodes.map((node, at) => (at === index ? { ...node, ...change } : node)));
  if (nodes.length === 0) return null;
  const heads = [
    t({ en: 'Alias', zh: '别名' }),
    t({ en: 'Role', zh: '类型' }),
    t({ en: 'Host', zh: '主机' }),
    t({ en: 'Port', zh: '端口' }),
  ];
  return (
    <Table label={t({ en: 'Nodes to add', zh: '待添加的节点' })} heads={heads}>
      {nodes.map((node, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: alias and port are what is being typed, the row is the only stable identity
        <tr key={at}>
          <Td className="px-1.5 py-1">
            <input
              className={`${cell} w-40`}
              aria-label={t({ en: `Alias of node ${at + 1}`, zh: `第 ${at + 1} 个节点的别名` })}
              value={node.alias}
              onChange={(e) => set(at, { alias: e.target.value.trim() })}
            />
          </Td>
          <Td className="whitespace-nowrap">{t(roleWords[node.role])}</Td>
          <Td className="font-mono text-[13px]">{node.host}</Td>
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
        </tr>
      ))}
    </Table>
  );
}
