// What a list of clusters shows beside each verdict. Pure.
import type { Text } from '@/lib/core/text';
import { diskUsage } from '@/lib/monitoring/overview/usage';
import type { NodeStatus } from '@/lib/monitoring/status/types';
import { groupOf } from './groups';
import { type Attention, type Health, levels } from './types';

/** Returns what is most broken, or else the worst risk. */
function causeOf({ current, entries, answers: { incidents, effect } }: Health): Text | undefined {
  const firstOf = (group: string): Text | undefined =>
    entries.find((each) => groupOf(each) === group && !each.incident)?.title;
  if (current === 'healthy') return firstOf('risk');
  const unexplained = entries.filter((each) => groupOf(each) === 'broken' && !each.incident);
  const [worst] = [...incidents, ...unexplained].sort(
    (a, b) => levels.indexOf(a.level) - levels.indexOf(b.level),
  );
  if (worst) return worst.title;
  if (effect.kind !== 'none') return effect.headline;
  const unreadable = entries.find(({ key }) => key === 'READER-FAILED');
  return (unreadable ?? entries.find(({ level }) => level === 'unknown'))?.title;
}

export function attentionOf(health: Health, nodes: NodeStatus[]): Omit<Attention, 'incidents'> {
  const { last, verdict } = health.figures.backup;
  const disk = diskUsage(nodes);
  return {
    cause: causeOf(health),
    disk: disk && { alias: disk.alias, share: disk.share },
    backup:
      typeof last === 'number' ? { at: new Date(last).toISOString(), verdict } : { missing: last, verdict },
    ...health.figures.config,
  };
}
