// Lets work that grows with the data renew the time limits around it, however deep in their calls it runs.
import { AsyncLocalStorage } from 'node:async_hooks';
import { singleton } from '@/lib/core/singleton';

/** `bytes` is how much the current command has processed, if that is known. */
export type ProgressListener = (bytes?: number) => void;

const listeners = () => singleton('progress-listeners', () => new AsyncLocalStorage<ProgressListener[]>());

/** Calls `listener` whenever anything inside `work` reports progress. */
export function watchProgress<T>(listener: ProgressListener, work: () => T): T {
  return listeners().run([...(listeners().getStore() ?? []), listener], work);
}

/** Returns the function that reports the caller's progress. Get it first: a socket's events have lost the caller. */
export function progressReporter(): ProgressListener {
  const watching = listeners().getStore() ?? [];
  return (bytes) => {
    for (const listener of watching) listener(bytes);
  };
}
