// Values that jobs and pages share until an input changes (ADR 072). Never use one to decide about access or a change.
import 'server-only';
import type { Computation } from './changes/tracker';
import { changeTracker } from './client';

/** Bounds the effect of an input that nothing announces. Values expire at random in its second half. */
const MAX_AGE_MS = 30 * 60_000;

export interface SharedValue<Key, T> {
  (key: Key): Promise<T>;
  /** Returns the value only if it needs no new computation. */
  ifCurrent(key: Key): Promise<T | undefined>;
  forget(key: Key): void;
}

type Compute = (key: string) => PromiseLike<unknown>;
type KeyOf<F extends Compute> = Parameters<F> extends [] ? void : string;

function isCurrent({ isStale, until, checks, parts }: Computation, now: number): boolean {
  if (isStale || now >= until || !checks.every((isSame) => isSame())) return false;
  for (const part of parts) if (!isCurrent(part, now)) return false;
  return true;
}

function freeze(value: unknown): void {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return;
  if (!Array.isArray(value) && Object.getPrototypeOf(value) !== Object.prototype) return;
  for (const inner of Object.values(Object.freeze(value))) freeze(inner);
}

function start(id: string, compute: () => PromiseLike<unknown>): Computation {
  const tracker = changeTracker();
  const until = Date.now() + MAX_AGE_MS * (1 - Math.random() / 2);
  const own: Computation = { rows: new Map(), parts: new Set(), checks: [], until, isStale: false };
  tracker.drop(id);
  tracker.values.set(id, own);
  own.result = tracker.running.run(own, async () => {
    try {
      const value = await compute();
      // Frozen arrays are slow, so only tests and development catch a caller that changes a value.
      if (process.env.NODE_ENV !== 'production') freeze(value);
      return value;
    } catch (error) {
      own.isStale = true;
      if (tracker.values.get(id) === own) tracker.drop(id);
      throw error;
    }
  });
  return own;
}

async function find(id: string, compute?: () => PromiseLike<unknown>): Promise<unknown> {
  const tracker = changeTracker();
  const outer = tracker.running.getStore();
  if (!outer) await tracker.catchUp();
  const kept = tracker.values.get(id);
  const own = kept && isCurrent(kept, Date.now()) ? kept : compute && start(id, compute);
  if (own) outer?.parts.add(own);
  return own?.result;
}

/**
 * Defines a value that is computed once for each key, usually a cluster's id. Every query and shared value that
 * `compute` uses is an input. Callers must not change the result. Like `db()`, it throws inside a transaction.
 */
export function sharedValue<F extends Compute>(
  name: string,
  compute: F,
): SharedValue<KeyOf<F>, Awaited<ReturnType<F>>>;
export function sharedValue(name: string, compute: Compute): unknown {
  return Object.assign((key: string) => find(`${name} ${key}`, () => compute(key)), {
    ifCurrent: (key: string) => find(`${name} ${key}`),
    forget: (key: string) => changeTracker().drop(`${name} ${key}`),
  });
}

/** Makes something in memory an input of the value that is being computed. `read` must be cheap, and is compared by identity. */
export function memoryInput<T>(read: () => T): T {
  const value = read();
  changeTracker()
    .running.getStore()
    ?.checks.push(() => Object.is(read(), value));
  return value;
}

/** Says that the value that is being computed depends on the time, and holds for at most `ms`. */
export function expiresIn(ms: number): void {
  const own = changeTracker().running.getStore();
  if (own) own.until = Math.min(own.until, Date.now() + ms);
}
