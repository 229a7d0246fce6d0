import { standardRule } from '@/lib/alerts/kinds';
import { observe } from '@/lib/alerts/observe';
import type { AlertKind, Facts, Scene } from '@/lib/alerts/types';
import type { ClusterStatus, NodeStatus } from '@/lib/monitoring/status/types';
import { nodeStatus, statusWith } from './scene';

export const now = new Date(2030, 0, 15, 12).getTime();

export const node: typeof nodeStatus = (alias, more) => nodeStatus(alias, { since: now, ...more });

export const status = (nodes: NodeStatus[], more: Partial<ClusterStatus> = {}): ClusterStatus => ({
  ...statusWith('c', {}, now),
  nodes,
  ...more,
});

export const none = new Set<string>();
export const scene = (
  status: ClusterStatus,
  more: Partial<Scene> = {},
  facts: Partial<Facts> = {},
): Scene => ({
  status,
  busy: none,
  stopped: none,
  now,
  facts: { hostMemory: {}, clocks: {}, backups: { on: false }, ...facts },
  ...more,
});

/** Returns what an alert kind reports, as `subject state` strings. */
export function reports(kind: AlertKind, inspect: Scene, threshold = standardRule(kind).threshold): string[] {
  return observe(inspect, [{ ...standardRule(kind), threshold }]).map(
    ({ subject, state }) => `${subject} ${state}`,
  );
}
