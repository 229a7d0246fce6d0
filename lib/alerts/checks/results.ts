// What the checks' judgements share.
import type { Text } from '@/lib/core/text';
import type { ProbeName } from '@/lib/monitoring/probes/results';
import type { NodeStatus } from '@/lib/monitoring/status/types';
import type { Facts } from '../observe/types';
import type { Check, Observed, Scene } from './check';

const MAX_NAMED = 5;

/** Only the message of a bad observation is ever shown. */
export const allClear = (subject: string): Observed => ({
  subject,
  state: 'good',
  message: { en: '', zh: '' },
  seen: '',
});

/** Returns an observation that is bad if anything is named. Its message lists the first few. */
export function listing(
  subject: string,
  all: string[],
  seen: string,
  message: (list: Text) => Text,
): Observed {
  if (all.length === 0) return allClear(subject);
  const names = all.toSorted();
  const shown = names.slice(0, MAX_NAMED);
  const more = names.length - shown.length;
  const list = {
    en: shown.join(', ') + (more > 0 ? ` and ${more} more` : ''),
    zh: shown.join('、') + (more > 0 ? ` 等 ${names.length} 项` : ''),
  };
  return { subject, state: 'bad', names, seen, message: message(list) };
}

/** Formats a time (ms since 1970) to the minute in UTC, so that it is the same for every reader. */
export function minuteOf(at: number): string {
  return `${new Date(at).toISOString().slice(0, 16).replace('T', ' ')} UTC`;
}

export const nodesOf = ({ status }: Scene): NodeStatus[] => status?.nodes ?? [];

/** Most nodes are fine, and their messages would be built only to be dropped. */
export const isIgnored = ({ tracked }: Scene, subject: string): boolean => tracked?.has(subject) === false;

/** Whether a subject is a node or host that the cluster no longer has. */
export const hasLeft = (scene: Scene, subject: string): boolean =>
  subject !== '' && !nodesOf(scene).some(({ alias, host }) => alias === subject || host === subject);

/** For a check that reports every problem in these facts, so that its silence ends an alert. */
export const onceRead =
  (name: keyof Facts) =>
  ({ facts }: Scene): boolean =>
    facts[name] !== undefined;

/** For a check whose problems a probe reports under the check's name. */
export const probedBy = (source: ProbeName): Pick<Check, 'source' | 'page' | 'judge' | 'isOver'> => ({
  source,
  page: 'health',
  judge: ({ facts }, { kind }) =>
    (facts.probes?.[source]?.problems ?? []).flatMap(({ rule, ...problem }): Observed[] =>
      rule === kind ? [{ ...problem, state: 'bad' }] : [],
    ),
  isOver: ({ facts }, subject) =>
    facts.probes?.[source]?.gaps.every((gap) => gap.subject !== '' && gap.subject !== subject) ?? false,
});
