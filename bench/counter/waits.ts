import { during, type Entry, type Period } from './log';

/** The mean for one period. */
export interface Wait {
  count: number;
  ms: number;
}

/**
 * Charges each remote call with the time until the next one starts. Of calls that start together only the last is
 * charged, so the waits add up to the period's length.
 */
export function waitsByCall(entries: Entry[], periods: Period[]): Map<string, Wait> {
  const waits = new Map<string, Wait>();
  for (const period of periods) {
    const calls = during(entries, period).filter(({ kind }) => kind !== 'statements');
    for (const [index, { at, kind, text = '' }] of calls.entries()) {
      const call = `${kind} ${kind === 'sessions' ? '' : text}`.trim();
      const { count, ms } = waits.get(call) ?? { count: 0, ms: 0 };
      const waited = (calls[index + 1]?.at ?? period.to) - at;
      waits.set(call, { count: count + 1 / periods.length, ms: ms + waited / periods.length });
    }
  }
  return waits;
}

/** The time from a call until a message of its node. */
export type Answer = Pick<Period, 'from' | 'to'> & Pick<Entry, 'requestAt'>;

/** Returns for how much of a period at least one node had a call to answer. */
export function answeringMs(answers: Answer[], period: Pick<Period, 'from' | 'to'>): number {
  let total = 0;
  let reached = period.from;
  for (const { from, to } of answers.toSorted((a, b) => a.from - b.from)) {
    const end = Math.min(to, period.to);
    total += Math.max(0, end - Math.max(from, reached));
    reached = Math.max(reached, end);
  }
  return total;
}
