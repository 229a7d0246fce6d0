// The badge: what is broken now, judged by its effect. Pure.
import { isOutagePlanned } from '@/lib/alerts/checks/excuses';
import { cannotTellSentence } from '@/lib/core/findings/cannot-tell';
import type { Situation } from './incidents';
import type { HealthEntry, HealthVerdict, Level } from './types';

function* levelsOf(
  entries: HealthEntry[],
  { state, answers: { effect, incidents } }: Situation,
): Iterable<Level> {
  const broken = entries.filter(({ nature }) => nature === 'broken');
  const accepted = broken.flatMap((each) => (each.accepted && each.incident) || []);
  // Accepting a risk never hides that clients fail.
  if (effect.kind === 'outage' || effect.kind === 'intermittent')
    yield isOutagePlanned(state) ? 'warning' : 'critical';
  if (effect.kind === 'unknown') yield 'unknown';
  if (effect.kind === 'redundancy-lost' && accepted.length === 0) yield 'warning';
  for (const { key, level } of incidents) if (!accepted.includes(key)) yield level;
  // A node's alert is critical even while the others serve in its place.
  for (const { level, area, incident } of broken.filter((each) => !each.accepted))
    yield level === 'critical' && (incident || area === 'nodes') ? 'warning' : level;
}

const saysUntold = ({ key, accepted, evidence }: HealthEntry): boolean =>
  key === 'READER-FAILED'
    ? !accepted
    : evidence.some(({ message }) => message.en.startsWith(cannotTellSentence('members').en));

/** A check that cannot read the server's replies would not see a fault, whether or not it is waived. */
const isBlind = (entries: HealthEntry[], { state }: Situation): boolean =>
  Boolean(state.areReplicasUntold) || entries.some(saysUntold);

export function currentVerdict(entries: HealthEntry[], situation: Situation): HealthVerdict {
  const found = new Set(levelsOf(entries, situation));
  const worst = (['critical', 'unknown', 'warning'] as const).find((level) => found.has(level));
  return worst ?? (isBlind(entries, situation) ? 'unknown' : 'healthy');
}

export const countRisks = (entries: HealthEntry[]): number =>
  entries.filter(
    ({ nature, level, accepted, incident }) =>
      nature === 'risk' && (level === 'critical' || level === 'warning') && !accepted && !incident,
  ).length;
