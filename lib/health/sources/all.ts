import { subjectsAway } from '@/lib/alerts/checks/excuses';
import type { HealthFacts } from '../facts';
import type { Source } from '../problem';
import { alertProblems } from './alerts';
import { backupSource } from './backups';
import { containerSource } from './containers';
import { compatibilitySource, configSource, hostSource, inspectionSource, serviceSource } from './findings';
import { maintenanceSource } from './maintenance';
import { nodeSource } from './nodes';
import { probeSource } from './probes';
import { recordSource } from './records';
import { watchSource } from './watches';

const SOURCES = [
  nodeSource,
  maintenanceSource,
  probeSource,
  hostSource,
  containerSource,
  configSource,
  backupSource,
  watchSource,
  serviceSource,
  compatibilitySource,
  inspectionSource,
  recordSource,
];

/** Returns every problem in these facts, and the state of every check. */
export function allSources(facts: HealthFacts): Source {
  const results = SOURCES.map((source) => source(facts));
  // One entry stands for a host in maintenance.
  const away = subjectsAway(facts.scene);
  const checks = results
    .flatMap((result) => result.checks)
    .map((check) => ({ ...check, gaps: check.gaps.filter(({ subject }) => !away.includes(subject)) }));
  const problems = [...alertProblems(facts, checks), ...results.flatMap(({ problems }) => problems)];
  return { problems, checks };
}
