import { probeNames } from '@/lib/monitoring/probes/results';
import type { HealthFacts } from '../facts';
import { fromFinding, type Source } from '../problem';

/** The probes' problems, except those of backups, come through their alert rules. */
export function probeSource({ scene }: HealthFacts): Source {
  const checks = probeNames.map((name) => {
    const { at, everyMs, gaps = [] } = scene.facts.probes?.[name] ?? {};
    return { name, at, everyMs, gaps };
  });
  const { at = scene.now, backups = [] } = scene.facts.probes?.readiness ?? {};
  const problems = backups.map((found) => fromFinding(found, { area: 'backups', href: 'backups', at }));
  return { problems, checks };
}
