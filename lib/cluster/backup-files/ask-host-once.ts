// Lets the checks of one review share what a host has said about each path (docs/adr/073-host-queries.md).
import { setTimeout as sleep } from 'node:timers/promises';
import { currentAnswers } from '@/lib/core/async/answers';
import type { HostConnection } from '@/lib/protocols/ssh/types';

/** How long a check waits for another's batch, which may hang on a path that this check does not need. */
const PATIENCE_MS = 1000;

interface Entry<Fact> {
  batch: Promise<unknown>;
  fact?: Fact | undefined;
}

/**
 * Returns a fact about each subject. `read` gets those whose question the review has not had answered yet, and outside
 * a review all distinct ones. A batch that fails leaves nothing behind.
 */
export async function askHostOnce<Subject, Fact extends NonNullable<unknown>>(
  { asker }: HostConnection,
  subjects: readonly Subject[],
  questionOf: (subject: Subject) => string,
  read: (subjects: Subject[]) => Promise<Fact[]>,
): Promise<Fact[]> {
  const known = ((asker && currentAnswers()) || new Map()) as Map<string, Entry<Fact>>;
  const keyOf = (subject: Subject): string => `each ${asker} ${questionOf(subject)}`;
  const byKey = new Map(subjects.map((subject) => [keyOf(subject), subject]));
  const keys = [...byKey.keys()];
  const underWay = keys.flatMap((key) => known.get(key)?.batch ?? []);
  if (underWay.length > 0)
    await Promise.race([Promise.allSettled(underWay), sleep(PATIENCE_MS, undefined, { ref: false })]);
  const facts = new Map(keys.map((key) => [key, known.get(key)?.fact]));
  const missing = [...byKey].filter(([key]) => facts.get(key) === undefined);
  if (missing.length > 0) {
    const batch = read(missing.map(([, subject]) => subject)).then((found) => {
      for (const [at, [key, entry]] of entries.entries()) {
        entry.fact = found[at];
        facts.set(key, entry.fact);
      }
    });
    const entries = missing.map(([key]): [string, Entry<Fact>] => [key, { batch }]);
    for (const [key, entry] of entries) known.set(key, entry);
    await batch;
  }
  return subjects.map((subject) => facts.get(keyOf(subject)) as Fact);
}
