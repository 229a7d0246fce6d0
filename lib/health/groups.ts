// How the console and `deck status` keep Health's entries apart. Pure.
import { counted, type Text } from '@/lib/core/text';
import { type HealthEntry, type HealthSummary, type HealthVerdict, verdicts } from './types';
import { levelWords, verdictWords } from './words';

/** In the order of display. */
export const groupTitles = {
  broken: { en: 'Broken now', zh: '当前故障' },
  risk: { en: 'Risks', zh: '风险' },
  past: { en: 'Earlier events', zh: '此前的事件' },
  unknown: levelWords.unknown,
  accepted: { en: 'Accepted risks', zh: '已接受的风险' },
  info: { en: 'Notes', zh: '提示' },
} satisfies Record<string, Text>;
type GroupName = keyof typeof groupTitles;

type Member = Pick<HealthEntry, 'level' | 'accepted' | 'nature'>;

interface Group<E> {
  name: GroupName;
  /** With the number of entries. */
  title: Text;
  entries: E[];
}

export function groupOf({ level, accepted, nature }: Member): GroupName {
  if (accepted) return 'accepted';
  return level === 'unknown' || (level === 'info' && nature !== 'past') ? level : nature;
}

/** Whether nobody has accepted this critical risk, and no incident explains it. */
export const isCriticalRisk = (entry: Member & Pick<HealthEntry, 'incident'>): boolean =>
  groupOf(entry) === 'risk' && entry.level === 'critical' && !entry.incident;

/** Returns the groups that have entries. The title of the risks counts the critical ones. */
export function grouped<E extends Member>(all: E[]): Group<E>[] {
  return (Object.keys(groupTitles) as GroupName[]).flatMap((name) => {
    const entries = all.filter((each) => groupOf(each) === name);
    const critical = name === 'risk' && entries.filter(({ level }) => level === 'critical').length;
    const title = {
      en: `${groupTitles[name].en} (${entries.length}${critical ? `, ${critical} critical` : ''})`,
      zh: `${groupTitles[name].zh}（${entries.length}${critical ? `，${critical} 项严重` : ''}）`,
    };
    return entries.length > 0 ? { name, title, entries } : [];
  });
}

/** Returns 0 for a healthy cluster, and more for a worse badge. */
export const severityOf = (current: HealthVerdict = 'unknown'): number =>
  verdicts.length - 1 - verdicts.indexOf(current);

/** Returns what stands beside the badge, so that "Healthy" hides neither risks nor missing checks. */
export function besideBadge({
  risks,
  current,
  verdict,
}: Pick<HealthSummary, 'risks' | 'current' | 'verdict'>): Text | undefined {
  if (risks > 0) return { en: counted(risks, 'risk'), zh: `${risks} 项风险` };
  return current === 'healthy' && verdict === 'unknown' ? verdictWords.unknown : undefined;
}
