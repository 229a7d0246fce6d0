import { addedEvidence } from '@/lib/alerts/checks/present';
import { groupBy } from '@/lib/core/group-by';
import { areaOf, notChecked } from './checks';
import { countRisks, currentVerdict } from './current';
import { fixLabel } from './fix-label';
import { explained, levelsIn, type Situation } from './incidents';
import { oldest, type Problem, type Source } from './problem';
import { type Acceptance, type Assessment, areas, type HealthEntry, type Level, levels } from './types';

export interface Risk extends Acceptance {
  key: string;
  level: Level;
  subjects: string[];
}

const MAX_EVIDENCE = 50;

const rank = ({ level }: { level: Level }): number => levels.indexOf(level);

const worst = (some: Level[]): Level | undefined => levels.find((level) => some.includes(level));

function subjectsOf(key: string, problem: Problem): string[] {
  const own = [problem.key === key ? '' : problem.key, problem.subject];
  return (problem.names ?? ['']).map((name) => [...new Set([...own, name])].filter(Boolean).join(' '));
}

function entryOf(clusterId: string, key: string, all: Problem[]): HealthEntry {
  const problems = [
    ...new Map(all.map((each) => [`${each.subject} ${each.message.en} ${each.seen}`, each])).values(),
  ];
  problems.sort((a, b) => Number(b.key === key) - Number(a.key === key) || rank(a) - rank(b));
  const { area, title, href, nextStep, incident, level } = problems[0] as Problem;
  // An occurrence with another cause must not disappear under an incident.
  const isExplained = problems.every((each) => each.incident || each.key !== key);
  const absolute = (to: string) =>
    to.startsWith('/') ? to : `/clusters/${clusterId}${/^\w/.test(to) ? '/' : ''}${to}`;
  return {
    key,
    area,
    level: worst(all.map((each) => each.level)) as Level,
    nature:
      (['broken', 'risk'] as const).find((each) => all.some(({ nature = 'risk' }) => nature === each)) ??
      'past',
    title,
    subjects: [...new Set(all.flatMap((each) => subjectsOf(key, each)))].sort(),
    evidence: problems.slice(0, MAX_EVIDENCE).map(({ subject, message, seen, at, remedy, ...rest }) => ({
      subject,
      message,
      seen: addedEvidence({ rule: rest.key, message, seen }) || undefined,
      at,
      remedy,
      href: absolute(rest.href),
    })),
    omitted: Math.max(0, problems.length - MAX_EVIDENCE),
    fix: { label: fixLabel(absolute(href), level), href: absolute(href) },
    ...(nextStep && { nextStep }),
    ...(incident && isExplained && { incident }),
  };
}

/** Returns whether a problem is no worse, and affects nothing else, than when a user saw it. */
export function isCovered(entry: HealthEntry, risk: Pick<Risk, 'key' | 'level' | 'subjects'>): boolean {
  if (risk.key !== entry.key || entry.level === 'unknown' || rank(entry) < rank(risk)) return false;
  const known = new Set(risk.subjects);
  return entry.subjects.every((subject) => known.has(subject));
}

/** Merges the results of all checks into one list and a verdict. */
export function assess(
  clusterId: string,
  { problems, checks }: Source,
  risks: Risk[],
  now: number,
  situation?: Situation,
): Assessment {
  const unknown = checks.flatMap((check) => notChecked(check, now));
  const found = [...problems, ...unknown];
  const filed = situation ? explained(found, situation) : found;
  const entries = [...groupBy(filed, ({ key, partOf }) => partOf ?? key)].map(([key, all]): HealthEntry => {
    const entry = entryOf(clusterId, key, all);
    const risk = risks.find((each) => each.endsAt > now && isCovered(entry, each));
    return risk ? { ...entry, accepted: { reason: risk.reason, by: risk.by, endsAt: risk.endsAt } } : entry;
  });
  const order = (entry: HealthEntry) => rank(entry) + (entry.accepted ? levels.length : 0);
  entries.sort((a, b) => order(a) - order(b) || areas.indexOf(a.area) - areas.indexOf(b.area));
  const counts = { critical: 0, warning: 0, unknown: 0, info: 0, accepted: 0 };
  for (const { level, accepted } of entries) counts[accepted ? 'accepted' : level]++;
  const byArea = groupBy(checks, ({ name }) => areaOf(name));
  return {
    clusterId,
    at: now,
    verdict: (['critical', 'warning', 'unknown'] as const).find((level) => counts[level] > 0) ?? 'healthy',
    current: situation ? currentVerdict(entries, situation) : 'unknown',
    risks: countRisks(entries),
    counts,
    entries,
    areas: areas.flatMap((area) => {
      // Deck's own records are always current.
      const times =
        area === 'notifications' || area === 'runs' ? [now] : byArea.get(area)?.map(({ at }) => at);
      const own = entries.flatMap((each) => (each.area === area ? each.level : []));
      const level = worst(
        [...own, ...(situation ? levelsIn(area, situation) : [])].filter((each) => each !== 'info'),
      );
      return times
        ? [{ area, level, checked: !unknown.some((each) => each.area === area), at: oldest(times) }]
        : [];
    }),
  };
}
