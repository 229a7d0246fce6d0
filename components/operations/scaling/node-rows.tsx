'use client';

import type { ReactNode } from 'react';
import { NumberField, typedNumber } from '@/components/form/number-field';
import { TextField } from '@/components/ui/field';
import { HostName } from '@/components/ui/host-names';
import { Link } from '@/components/ui/link';
import { Table, Td } from '@/components/ui/table';
import type { Finding } from '@/lib/core/findings/finding';
import { useT } from '@/lib/core/i18n/client';
import type { SizedNode, Sizing } from '@/lib/core/topology/change-nodes-memory';
import { isWorker } from '@/lib/core/topology/nodes';
import { roleWords } from '@/lib/core/topology/role-words';
import { fieldOf, portProblem } from './field-problems';

const cell = 'max-w-48 [&>input]:h-7 [&>input]:font-mono [&>input]:text-sm [&>label]:sr-only';

interface Props {
  clusterId: string;
  nodes: SizedNode[];
  sizing: Sizing;
  findings: Finding[];
  field: (name: `nodes.${number}.${'alias' | 'port' | 'memory'}`) => { onChange(next: unknown): void };
}

/** Returns the findings that no field of these rows shows. */
export const besideRows = (findings: Finding[], nodes: SizedNode[]): Finding[] =>
  findings.filter((each) => !(fieldOf(each) && nodes.some(({ alias }) => alias === each.alias)));

/** The nodes that a dialog would add, with editable suggestions for alias, port and memory. */
export function NodeRows({ clusterId, nodes, sizing, findings, field }: Props): ReactNode {
  const t = useT();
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
              <TextField
                {...field(`nodes.${at}.alias`)}
                className={`${cell} [&>input]:w-40`}
                label={{ en: `Alias of node ${at + 1}`, zh: `第 ${at + 1} 个节点的别名` }}
                error={
                  findings.find((each) => each.alias === node.alias && fieldOf(each) === 'alias')?.message
                }
              />
            </Td>
            <Td className="whitespace-nowrap">{t(roleWords[node.role])}</Td>
            <Td className="font-mono text-sm">
              <HostName address={node.host} />
            </Td>
            <Td className="px-1.5 py-1">
              <NumberField
                {...field(`nodes.${at}.port`)}
                className={`${cell} [&>input]:w-20`}
                label={{ en: `Port of node ${at + 1}`, zh: `第 ${at + 1} 个节点的端口` }}
                value={node.port}
                error={portProblem(findings, node.alias, node.port)}
              />
            </Td>
            {isWorker(node) ? (
              <Td className="w-56 px-1.5 py-1">
                <NumberField
                  {...field(`nodes.${at}.memory`)}
                  decimal
                  empty="undefined"
                  className={`${cell} [&>input]:w-20`}
                  label={{ en: `Memory of node ${at + 1}, in GB`, zh: `第 ${at + 1} 个节点的内存（GB）` }}
                  placeholder={t({ en: 'not set', zh: '未设置' })}
                  value={typedNumber(sizing.memory[at]?.value ?? '', 'undefined')}
                  error={sizing.memory[at]?.problem}
                  onChange={(gb) => field(`nodes.${at}.memory`).onChange(String(gb ?? ''))}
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
