'use client';

import { Crown } from 'lucide-react';
import type { ReactNode } from 'react';
import { ClusterPicture } from '@/components/monitoring/picture/cluster-picture';
import { healthWords } from '@/components/monitoring/picture/words';
import { useLiveCluster, useLiveSummary } from '@/components/monitoring/status/use-live';
import { Badge, type Tone } from '@/components/ui/badge';
import type { RunLayout, RunNode } from '@/lib/cluster/rollout/run-layout';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { isHeld } from '@/lib/monitoring/overview/cluster-state';
import type { NodeStatus } from '@/lib/monitoring/status/types';
import { isDone } from '@/lib/runs/transitions';
import type { RunView, StepView } from '@/lib/runs/view';

interface Words {
  tone: Tone;
  text: Text;
}

type Shown = Pick<NodeStatus, 'alias' | 'role' | 'host' | 'port' | 'isLeader'> & Words;

/** Deck monitors a cluster only once it is deployed. Until then, it knows what its own steps did. */
function startWords(step: StepView | undefined): Words {
  if (step?.status === 'running') return healthWords.starting;
  if (step && isDone(step.status)) return { tone: 'plain', text: { en: 'started', zh: '已启动' } };
  return step?.attempt ? healthWords.unknown : { tone: 'stopped', text: { en: 'not started', zh: '未启动' } };
}

/** The cluster's nodes as they are now, beside a run that stops or starts them. */
export default function RunPicture({ run, layout }: { run: RunView; layout: RunLayout }): ReactNode {
  const t = useT();
  const status = useLiveCluster(run.clusterId);
  const active = useLiveSummary(run.clusterId)?.activeRun;
  const steps = new Map(run.stages.flatMap((stage) => stage.steps).map((step) => [step.key, step]));
  const unseen = (node: RunNode): Words =>
    run.kind === 'deploy' ? startWords(steps.get(node.startedBy ?? '')) : healthWords.unknown;
  const nodes: Shown[] = status
    ? status.nodes.map((node) => {
        const { tone, text } = healthWords[node.health];
        return { ...node, text, tone: isHeld(node, active) ? 'stopped' : tone };
      })
    : layout.nodes.map((node) => ({ ...node, ...unseen(node), isLeader: false }));
  return (
    <section aria-label={t({ en: 'Nodes now', zh: '当前节点' })}>
      <ClusterPicture
        bare
        hosts={layout.hosts}
        nodes={nodes}
        isNotable={({ tone }) => (status ? tone !== 'running' : tone === 'starting')}
        node={({ alias, isLeader, tone, text }) => (
          <>
            <span className="truncate">{alias}</span>
            {isLeader ? <Crown aria-label="leader" className="size-3.5" /> : null}
            <Badge tone={tone} className="live ml-auto bg-transparent! px-0! text-xs!">
              {t(text)}
            </Badge>
          </>
        )}
      />
    </section>
  );
}
