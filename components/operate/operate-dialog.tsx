'use client';

import { useState } from 'react';
import { OperationDialog } from '@/components/operation/operation-dialog';
import type { Operation } from '@/lib/cluster/rollout/operate-facts';
import { useT } from '@/lib/core/i18n/client';
import { LostTables } from './lost-tables';
import { operationLeads, operationWords } from './words';

interface Props {
  clusterId: string;
  operation: Operation;
  /** Absent = the whole cluster. */
  aliases?: string[];
  onClose: () => void;
}

/** Shows the plan, then starts, stops or restarts the nodes. Mount it to open it. */
export function OperateDialog({ clusterId, operation, aliases, onClose }: Props) {
  const t = useT();
  const [startAgents, setStartAgents] = useState(false);
  // When nodes restart one at a time, the replicas on the nodes that are back up stay available.
  const away =
    operation === 'stop' || operation === 'restart' || (operation !== 'start' && aliases?.length === 1);
  const what = aliases
    ? namesOf(aliases, t({ en: ', ', zh: '、' }))
    : t({ en: 'the whole cluster', zh: '整个集群' });
  const gap = aliases ? ' ' : '';
  const title =
    operation === 'rolling-restart'
      ? t({ en: `Rolling restart of ${what}`, zh: `滚动重启${gap}${what}` })
      : `${t(operationWords[operation])}${t({ en: ' ', zh: gap })}${what}`;
  return (
    <OperationDialog
      kind={operation}
      input={{ clusterId, aliases, startAgents }}
      title={title}
      verb={operationWords[operation]}
      danger={operation === 'stop'}
      form={
        <>
          <p>{t(operationLeads[operation])}</p>
          {aliases && away ? <LostTables clusterId={clusterId} nodes={aliases} /> : null}
        </>
      }
      fix={{
        text: { en: 'Start the agents first', zh: '先启动代理节点' },
        onFix: () => setStartAgents(true),
      }}
      onClose={onClose}
    />
  );
}

function namesOf(aliases: string[], comma: string): string {
  const some = aliases.slice(0, 3).join(comma);
  return aliases.length > 3 ? `${some} … (${aliases.length})` : some;
}
