// Lets a review continue while a time-out runs whose result is all but certain (ADR 069).
import { forgetAnswers } from '@/lib/core/async/answers';

/** Whether each guess has proved right. */
export type Guesses = Promise<boolean>[];

/** Returns `actual`. With `guesses`, returns the guess if there is one sooner, and adds it to them. */
export async function presume<T>(
  guesses: Guesses | undefined,
  actual: Promise<T>,
  guess: () => Promise<T | undefined>,
  isRight: (found: T) => boolean,
): Promise<T> {
  if (!guesses) return actual;
  const guessed = await Promise.race([actual.then(() => undefined), guess()]);
  if (guessed === undefined) return actual;
  guesses.push(actual.then(isRight).catch(() => false));
  return guessed;
}

/** Runs read-only `work`, and waits until its guesses are confirmed. If one was wrong, repeats it without guessing. */
export async function presuming<T>(work: (guesses?: Guesses) => Promise<T>): Promise<T> {
  const guesses: Guesses = [];
  const result = work(guesses);
  await Promise.allSettled([result]);
  if ((await Promise.all(guesses)).every(Boolean)) return result;
  forgetAnswers();
  return work();
}
