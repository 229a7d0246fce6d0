import type { PictureHost } from '@/lib/core/topology/picture';
import type { ClusterSpec, NodeSpec } from '@/lib/core/topology/spec';
import type { Plan } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';

export interface RunNode extends Pick<NodeSpec, 'alias' | 'role' | 'host' | 'port'> {
  /** The key of the last step that starts it. */
  startedBy: string | undefined;
}

export interface RunLayout {
  hosts: PictureHost[];
  nodes: RunNode[];
}

/** Returns what the picture of a run draws. A run that neither stops nor starts a node has no picture. */
export function runLayout(plan: Plan, { hosts, nodes }: ClusterSpec): RunLayout | undefined {
  const steps = planSteps(plan);
  const starts = new Map(steps.flatMap((step) => effectsOf(step).starts.map((alias) => [alias, step.key])));
  if (starts.size === 0 && steps.every((step) => effectsOf(step).stops.length === 0)) return undefined;
  return {
    hosts: hosts.map(({ address }) => ({ address })),
    nodes: nodes.map(({ alias, role, host, port }) => ({
      alias,
      role,
      host,
      port,
      startedBy: starts.get(alias),
    })),
  };
}
