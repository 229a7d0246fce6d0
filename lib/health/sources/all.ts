import { subjectsAway } from '@/lib/alerts/maintenance';
import { joinTexts } from '@/lib/core/text';
import type { HealthFacts } from '../facts';
import type { Problem, Source } from '../problem';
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

const FIXED_BY_START = ['node-down', 'node-stopped', 'no-leader', 'quorum-lost', 'quorum-at-risk'];

/** While Deck refuses to start nodes, advice to start them would lead to a start by hand. */
function withBlocker(problems: Problem[], { startBlocker }: HealthFacts): Problem[] {
  if (!startBlocker?.remedy) return problems;
  const remedy = joinTexts(startBlocker.message, startBlocker.remedy);
  return problems.map((each) => (FIXED_BY_START.includes(each.key) ? { ...each, remedy } : each));
}

/** Returns every problem in these facts, and the state of every check. */
export function allSources(facts: HealthFacts): Source {
  const results = SOURCES.map((source) => source(facts));
  // One entry stands for a host in maintenance.
  const away = subjectsAway(facts.scene);
  const checks = results
    .flatMap((result) => result.checks)
    .map((check) => ({ ...check, gaps: check.gaps.filter(({ subject }) => !away.includes(subject)) }));
  const found = [...alertProblems(facts, checks), ...results.flatMap(({ problems }) => problems)];
  return { problems: withBlocker(found, facts), checks };
}
