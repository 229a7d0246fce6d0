import { type Environment, environmentWords } from '@/lib/core/names/cluster-environment';
import type { StatusSummary } from '@/lib/monitoring/status/types';
import { CONDITIONS, type Condition } from '@/lib/state/condition';

export interface ClusterCondition {
  state: Condition;
  /** Nodes that Deck has checked, and that are not running. */
  down: number;
}

export function rowCondition(summary: StatusSummary | undefined): ClusterCondition {
  const { condition = 'unseen', counts = {}, unchecked = 0 }: Partial<StatusSummary> = summary ?? {};
  const down =
    Object.values(counts).reduce((sum, { running, total }) => sum + total - running, 0) - unchecked;
  return { state: condition === 'nodes-down' && unchecked > 0 && down === 0 ? 'unseen' : condition, down };
}

export interface FleetRow extends ClusterCondition {
  name: string;
  version: string;
  environment?: Environment | null | undefined;
  alerts: number;
  /** Of what is broken now: 0 for nothing, and higher for a worse badge. */
  severity: number;
  risks: number;
  hasCriticalRisk: boolean;
}

const hasProblems = ({ state, severity }: FleetRow): boolean => state !== 'running' || severity > 0;

const isProduction = ({ environment }: FleetRow): number => Number(environment === 'production');

/** Returns the clusters whose name, version or environment contains every word, worst first. Equal ones keep their order. */
export function arrangeFleet<T extends FleetRow>(rows: T[], text: string, onlyProblems: boolean): T[] {
  const words = text.normalize('NFKC').toLowerCase().split(/\s+/);
  const matches = ({ name, version, environment }: T): boolean => {
    const shown = [name, version, ...Object.values(environment ? environmentWords[environment] : {})].join(
      ' ',
    );
    return words.every((word) => shown.normalize('NFKC').toLowerCase().includes(word));
  };
  return rows
    .filter((row) => matches(row) && (!onlyProblems || hasProblems(row)))
    .sort(
      (a, b) =>
        b.severity - a.severity ||
        CONDITIONS.indexOf(a.state) - CONDITIONS.indexOf(b.state) ||
        b.down - a.down ||
        b.alerts - a.alerts ||
        Number(b.hasCriticalRisk) - Number(a.hasCriticalRisk) ||
        isProduction(b) - isProduction(a) ||
        b.risks - a.risks,
    );
}
