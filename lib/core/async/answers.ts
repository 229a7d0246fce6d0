// Lets a review ask each host each question once (ADR 073).
import { AsyncLocalStorage } from 'node:async_hooks';
import { singleton } from '@/lib/core/singleton';

interface Scope {
  /** By host, user and question. */
  answers?: Map<string, unknown>;
}

const scopes = () => singleton('host-answers', () => new AsyncLocalStorage<Scope>());

/** Returns what the hosts have told the current review. Undefined outside `askingOnce`. */
export const currentAnswers = (): Scope['answers'] => scopes().getStore()?.answers;

/** During `work`, all connections share the answers to reads. A nested call shares them too. Only for work that changes nothing. */
export async function askingOnce<T>(work: () => Promise<T>): Promise<T> {
  if (currentAnswers()) return work();
  const scope: Scope = { answers: new Map() };
  try {
    return await scopes().run(scope, work);
  } finally {
    // Pooled connections and timers inherit the scope, and outlive the work.
    scope.answers = undefined;
  }
}

/** `work` neither gets nor leaves shared answers: for a second look, a wait, and work that is no part of the review. */
export const afresh = <T>(work: () => T): T => scopes().run({}, work);

/** Makes the current review ask everything again. */
export function forgetAnswers(): void {
  currentAnswers()?.clear();
}
