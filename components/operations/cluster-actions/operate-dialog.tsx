'use client';

import { useState } from 'react';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { OperationDialog } from '@/components/operations/review/operation-dialog';
import type { OperateVerb } from '@/lib/cluster/rollout/operate-facts';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { LostTables } from './lost-tables';
import { TraceOffer } from './trace-offer';
import { operationLeads, operationWords } from './words';

const restartsServer: Text = {
  en: 'Deck shuts down the server safely, then starts it again.',
  zh: 'Deck 会先安全关闭该节点，再重新启动。',
};

/** What each operation does to a standalone server. */
const serverLeads: Record<OperateVerb, Text> = {
  start: {
    en: 'Deck starts the server and verifies that it responds.',
    zh: 'Deck 会启动该节点，并确认其响应正常。',
  },
  stop: {
    en: 'Deck shuts down the server safely. This can take several minutes.',
    zh: 'Deck 会安全关闭该节点，可能需要数分钟。',
  },
  restart: restartsServer,
  'rolling-restart': restartsServer,
};

interface Props {
  clusterId: string;
  operation: OperateVerb;
  /** Absent = the whole cluster. */
  aliases?: string[];
  onClose: () => void;
}

/** Shows the plan, then starts, stops or restarts the nodes. Mount it to open it. */
export function OperateDialog({ clusterId, operation, aliases, onClose }: Props) {
  const t = useT();
  const { controllers, replicas } = useCapabilities();
  const [startAgents, setStartAgents] = useState(false);
  // When nodes restart one at a time, the replicas on the nodes that are back up stay available.
  const away =
    operation === 'stop' || operation === 'restart' || (operation !== 'start' && aliases?.length === 1);
  const what = aliases
    ? namesOf(aliases, t({ en: ', ', zh: '、' }))
    : t(controllers ? { en: 'the whole cluster', zh: '整个集群' } : { en: 'the server', zh: '节点' });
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
          {operation === 'start' ? null : (
            <TraceOffer clusterId={clusterId} aliases={aliases} onLeave={onClose} />
          )}
          {replicas && aliases && away ? <LostTables clusterId={clusterId} nodes={aliases} /> : null}
        </>
      }
      details={() => <p>{t((controllers ? operationLeads : serverLeads)[operation])}</p>}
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
