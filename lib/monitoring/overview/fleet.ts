import { capabilitiesOf } from '@/lib/core/topology/roles';
import type { StatusSummary } from '@/lib/monitoring/status/types';
import { leadership } from './cluster-state';

/** From worst to best. */
const STATES = [
  'no-quorum',
  'unreachable',
  'stopped',
  'election',
  'nodes-down',
  'unseen',
  'running',
] as const;

export interface ClusterCondition {
  state: (typeof STATES)[number];
  /** Nodes that are not running. */
  down: number;
}

/** False for a standalone server, which has no leader or quorum to show. */
export const hasControllers = ({ counts }: StatusSummary): boolean =>
  capabilitiesOf({ nodes: Object.keys(counts).map((role) => ({ role })) }).controllers;

export function conditionOf(summary: StatusSummary | undefined): ClusterCondition {
  if (!summary || summary.source === 'none') return { state: 'unseen', down: 0 };
  const counts = Object.values(summary.counts);
  const running = counts.reduce((sum, count) => sum + count.running, 0);
  const down = counts.reduce((sum, count) => sum + count.total, 0) - running;
  if (running === 0) return { state: summary.outOfReach ? 'unreachable' : 'stopped', down };
  if (!hasControllers(summary)) return { state: 'running', down };
  const leader = summary.leader === null ? null : { alias: summary.leader, host: '', port: 0 };
  const led = leadership({ ...summary, leader } as never);
  if (led === 'election' || led === 'no-quorum') return { state: led, down };
  return { state: down > 0 ? 'nodes-down' : 'running', down };
}

export interface FleetRow extends ClusterCondition {
  name: string;
  version: string;
  alerts: number;
  /** By the verdict of its Health page. */
  isHealthy: boolean;
}

const hasProblems = ({ state, alerts, isHealthy }: FleetRow): boolean =>
  state !== 'running' || alerts > 0 || !isHealthy;

/** Returns the clusters whose name or version contains every word, worst first. Equal ones keep their order. */
export function arrangeFleet<T extends FleetRow>(rows: T[], text: string, onlyProblems: boolean): T[] {
  const words = text.normalize('NFKC').toLowerCase().split(/\s+/);
  const matches = ({ name, version }: T): boolean =>
    words.every((word) => `${name} ${version}`.normalize('NFKC').toLowerCase().includes(word));
  return rows
    .filter((row) => matches(row) && (!onlyProblems || hasProblems(row)))
    .sort(
      (a, b) => STATES.indexOf(a.state) - STATES.indexOf(b.state) || b.down - a.down || b.alerts - a.alerts,
    );
}
