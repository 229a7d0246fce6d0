import { metricNames } from '@/lib/core/dolphindb/perf-columns';
import type { Sample } from '@/lib/monitoring/status/series';
import { significant } from '@/lib/monitoring/status/significant';

/** The first three are limits, which the history leaves out. */
const SCALES = metricNames.slice(3).map((name) => ({
  name,
  scale: /memory|Capacity|Space$/.test(name) ? 3e10 : /Time|Rate|last|cum/.test(name) ? 4e6 : 20,
}));

/** Returns samples from `from` to before `to` (epoch seconds). Every metric varies at random by half its value. */
export function noisySamples(from: number, to: number, resolutionS: number): Sample[] {
  return Array.from({ length: Math.ceil((to - from) / resolutionS) }, (_, index) => ({
    at: from + index * resolutionS,
    figures: Object.fromEntries(
      SCALES.map(({ name, scale }) => [name, significant(scale * (0.5 + Math.random()), 4)]),
    ),
  }));
}
