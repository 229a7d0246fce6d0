import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { show } from '@/lib/core/show';
import type { Locale, Text } from '@/lib/core/text';
import type { Gap, InspectedCheck, InspectedFinding, NodeName, Outcome, SourceResult } from './types';

const MAX_NAMES = 5;
const MAX_REASONS = 3;

export const gapsOf = (readings: SourceResult<unknown>[]): Gap[] => readings.filter((each) => 'why' in each);

export const valuesOf = <T>(readings: SourceResult<T>[]): T[] =>
  readings.flatMap((each) => ('value' in each ? [each.value] : []));

/** Applies a rule to each source that could be read. */
export function evaluate<T>(readings: SourceResult<T>[], rule: (value: T) => InspectedFinding[]): Outcome {
  return {
    findings: readings.flatMap((each) =>
      'value' in each ? rule(each.value).map((found) => ({ ...found, sources: [each.source] })) : [],
    ),
    gaps: gapsOf(readings),
  };
}

export function someOf(names: string[]): string {
  const shown = names.slice(0, MAX_NAMES).map(show).join(', ');
  return names.length > MAX_NAMES ? `${shown} (+${names.length - MAX_NAMES})` : shown;
}

function explain(gaps: Gap[]): Text {
  const reasons = [...groupBy(gaps, ({ why }) => why.en).values()];
  const others = reasons.splice(MAX_REASONS).flat().length;
  const inLanguage = (locale: Locale, colon: string, more: string) =>
    reasons
      .map((same) => [someOf([...new Set(same.flatMap(({ source }) => source || []))]), same[0].why[locale]])
      .map((parts) => parts.filter(Boolean).join(colon))
      .concat(others > 0 ? more : [])
      .join(' ');
  return {
    en: inLanguage('en', ': ', `${others} more could not be read.`),
    zh: inLanguage('zh', '：', `另有 ${others} 项无法读取。`),
  };
}

const identity = ({ rule, subject, alias, host }: InspectedFinding): string =>
  JSON.stringify([rule, subject, alias, host]);

/** Returns the new findings, and the earlier ones whose sources could not be read again. */
export function withEarlier(
  { findings, gaps }: Outcome,
  earlier: InspectedCheck | undefined,
): Pick<InspectedCheck, 'findings' | 'notChecked'> {
  if (gaps.length === 0) return { findings };
  const unread = new Set(gaps.map(({ source }) => source));
  const fresh = new Set(findings.map(identity));
  const kept = earlier?.findings
    .filter(({ sources = [] }) => unread.has('') || sources.some((source) => unread.has(source)))
    .filter((found) => !fresh.has(identity(found)))
    .map((found) => ({ seenAt: earlier.checkedAt, ...found }));
  return { findings: [...findings, ...(kept ?? [])], notChecked: explain(gaps) };
}

/** A note and not a gap, because checking again cannot help. */
export function unsupported(name: string, what: Text, nodes: NodeName[]): InspectedFinding[] {
  if (nodes.length === 0) return [];
  const note = finding.info('INSPECT-UNSUPPORTED', {
    en: `Not checked: this server does not report ${what.en}.`,
    zh: `未检查：该服务器不提供${what.zh}。`,
    seen: `${name}: ${someOf(nodes.map(({ alias }) => alias))}`,
    remedy: { en: 'Upgrade DolphinDB if you need this check.', zh: '如需此项检查，请升级 DolphinDB。' },
  });
  return [{ ...note, subject: name }];
}
