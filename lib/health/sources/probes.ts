import { PROBE_RULES, type ProbeName } from '@/lib/monitoring/probes/results';
import type { HealthFacts } from '../facts';
import type { Source } from '../problem';

/** The probes' problems come through their alert rules. */
export function probeSource({ scene }: HealthFacts): Source {
  const checks = (Object.keys(PROBE_RULES) as ProbeName[]).map((name) => {
    const { at, everyMs, gaps = [] } = scene.facts.probes?.[name] ?? {};
    return { name, at, everyMs, gaps };
  });
  return { problems: [], checks };
}
