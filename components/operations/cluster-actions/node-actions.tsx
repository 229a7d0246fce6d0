'use client';

import { Layers, Play, RotateCw, Square } from 'lucide-react';
import { useState } from 'react';
import { useCapabilities } from '@/components/monitoring/status/capabilities';
import { Button } from '@/components/ui/button';
import { lazily } from '@/components/ui/lazily';
import type { OperateVerb } from '@/lib/cluster/rollout/operate-facts';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { NodeStatus } from '@/lib/monitoring/status/types';
import { operationWords } from './words';

const OperateDialog = lazily(async () => ({ default: (await import('./operate-dialog')).OperateDialog }));

interface Props {
  clusterId: string;
  selected: NodeStatus[];
}

const icons = { start: Play, stop: Square, restart: RotateCw, 'rolling-restart': Layers };
const operations: OperateVerb[] = ['start', 'stop', 'restart', 'rolling-restart'];

/** Returns why an operation does not apply to the selection. */
function reasonAgainst(operation: OperateVerb, selected: NodeStatus[]): Text | undefined {
  if (operation === 'start' && selected.every(({ health }) => health === 'running'))
    return { en: 'All selected nodes are running', zh: '所选节点均在运行' };
  if (operation === 'stop' && selected.every(({ health }) => health === 'stopped'))
    return { en: 'All selected nodes are stopped', zh: '所选节点均已停止' };
  return undefined;
}

/** Starts, stops and restarts the selected nodes, each through a dialog that shows the plan. */
export function NodeActions({ clusterId, selected }: Props) {
  const t = useT();
  const { rolling } = useCapabilities();
  const [chosen, setChosen] = useState<{ operation: OperateVerb; aliases: string[] }>();
  return (
    <>
      {operations.map((operation) => {
        if (operation === 'rolling-restart' && !rolling) return null;
        const Icon = icons[operation];
        const reason = reasonAgainst(operation, selected);
        return (
          <Button
            key={operation}
            small
            kind={operation === 'stop' ? 'danger' : 'plain'}
            blocked={reason && t(reason)}
            onClick={() => setChosen({ operation, aliases: selected.map(({ alias }) => alias) })}
          >
            <Icon aria-hidden className="size-3.5" />
            {t(operationWords[operation])}…
          </Button>
        );
      })}
      {chosen ? (
        <OperateDialog clusterId={clusterId} {...chosen} onClose={() => setChosen(undefined)} />
      ) : null}
    </>
  );
}
