// A job that works through many clusters carries on after an error. This keeps such errors from getting lost.
import 'server-only';
import { AsyncLocalStorage } from 'node:async_hooks';
import { isAppError, isUnexpected } from '@/lib/core/errors/errors';
import { watchUnexpected } from '@/lib/core/errors/unexpected';
import { singleton } from '@/lib/core/singleton';

/** Holds the first fault of a round. */
export interface Faults {
  first?: unknown;
}

const OWN_FAULTS = [
  'DATABASE-BUSY',
  'DATABASE-UNREACHABLE',
  'DECK-DISK-FULL',
  'SECRET-KEY',
  'SECRET-KEY-MISSING',
  'SECRET-KEY-OTHER',
  'SECRET-UNREADABLE',
];

const current = () => singleton('job-faults', () => new AsyncLocalStorage<Faults | undefined>());

/** Returns whether an error lies with Deck. A cluster or host that is down or rejects a login has its own alerts. */
export function isOwnFault(error: unknown): boolean {
  if (isAppError(error)) return isUnexpected(error.code) || OWN_FAULTS.includes(error.code);
  // A deadline that passed while a host was silent.
  return !(error instanceof Error && ['AbortError', 'TimeoutError'].includes(error.name));
}

/** Call it where an error is caught. If that is Deck's own fault, the job's current round fails when it ends. */
export function noteFault(error: unknown): void {
  const faults = current().getStore();
  if (faults && isOwnFault(error)) faults.first ??= error;
}

/** Throws the noted fault, once. */
export function throwFault(faults: Faults): void {
  const { first } = faults;
  faults.first = undefined;
  if (first) throw first;
}

/** Runs `work` and collects its faults. Every error that `toAppError` has to convert is noted too. */
export function collectFaults<T>(work: (faults: Faults) => T): T {
  watchUnexpected(noteFault);
  const faults: Faults = {};
  return current().run(faults, work, faults);
}

/** Returns whether a background job started the current work. */
export const isInJob = (): boolean => current().getStore() !== undefined;

/** Starts work that is no part of the job that happens to start it. */
export const outsideJob = <T>(work: () => T): T => current().run(undefined, work);
