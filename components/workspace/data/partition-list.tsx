'use client';

import { keepPreviousData } from '@tanstack/react-query';
import { useState } from 'react';
import { shownError, useRequest } from '@/components/form/use-request';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { Badge, type Tone } from '@/components/ui/badge';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Panel } from '@/components/ui/panel';
import { Spinner } from '@/components/ui/spinner';
import { Table, Td } from '@/components/ui/table';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { Partition, ReplicaState, TableRef } from '@/lib/workspace/data/types';
import { Pager } from './parts';

/** Fewer than the server sends, to keep the page short. */
const size = 15;

const states: Record<string, { text: Text; tone: Tone }> = {
  COMPLETE: { text: { en: 'complete', zh: '完整' }, tone: 'running' },
  SHORT: { text: { en: 'too few replicas', zh: '副本不足' }, tone: 'attention' },
  UNAVAILABLE: { text: { en: 'no usable replica', zh: '无可用副本' }, tone: 'failed' },
  CONSTRUCTING: { text: { en: 'being written', zh: '写入中' }, tone: 'starting' },
  RECOVERING: { text: { en: 'recovering', zh: '恢复中' }, tone: 'attention' },
};

const copies: Record<Exclude<ReplicaState, 'ok'>, { text: Text; tone: Tone }> = {
  behind: { text: { en: 'behind', zh: '落后' }, tone: 'attention' },
  away: { text: { en: 'node offline', zh: '节点离线' }, tone: 'stopped' },
  damaged: { text: { en: 'damaged', zh: '损坏' }, tone: 'failed' },
};

function Copies({ replicas }: Pick<Partition, 'replicas'>) {
  const t = useT();
  return (
    <ul className="flex flex-wrap gap-x-4">
      {replicas.map(({ node, state }) => (
        <li key={node}>
          {node} {state === 'ok' ? null : <Badge tone={copies[state].tone}>{t(copies[state].text)}</Badge>}
        </li>
      ))}
    </ul>
  );
}

/** A table's partitions, each with its replicas and their state. */
export function PartitionList({ clusterId, table }: { clusterId: string; table: TableRef }) {
  const t = useT();
  const { replicas: hasReplicas } = useCapabilities();
  const [offset, setOffset] = useState(0);
  const { data, error } = useRequest(
    'listPartitions',
    { clusterId, ...table, offset },
    { placeholderData: keepPreviousData },
  );
  const shown = data?.partitions.slice(0, size) ?? [];
  const heads = [
    { en: 'Partition', zh: '分区' },
    { en: 'State', zh: '状态' },
    hasReplicas ? { en: 'Replicas', zh: '副本' } : { en: 'Node', zh: '节点' },
  ];
  return (
    <Panel
      title={
        <>
          {t({ en: 'Partitions', zh: '分区' })} <span className="font-normal text-muted">{data?.total}</span>
        </>
      }
      actions={
        data?.incomplete ? (
          <Badge tone="attention">
            {t({ en: `${data.incomplete} incomplete`, zh: `${data.incomplete} 个不完整` })}
          </Badge>
        ) : undefined
      }
    >
      {error ? <ErrorNotice error={shownError(error)} /> : null}
      {data || error ? null : (
        <p className="px-4 py-3">
          <Spinner label={t({ en: 'loading…', zh: '正在加载…' })} />
        </p>
      )}
      {data ? (
        <>
          <Table label={t({ en: 'Partitions', zh: '分区' })} heads={heads.map(t)}>
            {shown.map(({ name, state, replicas }) => (
              <tr key={name}>
                <Td className="font-mono text-sm">{name}</Td>
                <Td>
                  <Badge tone={states[state]?.tone ?? 'plain'}>
                    {states[state] ? t(states[state].text) : state}
                  </Badge>
                </Td>
                <Td className="w-2/3">
                  <Copies replicas={replicas} />
                </Td>
              </tr>
            ))}
          </Table>
          <Pager offset={offset} shown={shown.length} total={data.total} size={size} onGo={setOffset} />
        </>
      ) : null}
    </Panel>
  );
}
