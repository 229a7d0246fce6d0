import 'server-only';
import { EventEmitter } from 'node:events';
import { singleton } from '@/lib/core/singleton';

/** A notification that a run changed. The database holds the actual state. */
export interface RunEvent {
  runId: string;
  /** `changed` is about the run itself. `step` means that one of its steps has started or ended. */
  what: 'changed' | 'step' | 'progress' | 'log';
}

const emitter = () => singleton('run-events', () => new EventEmitter().setMaxListeners(0));

/** Notifies this process's listeners of a run event. */
export function emitRunEvent(event: RunEvent): void {
  emitter().emit(event.runId, event);
  emitter().emit('*', event);
}

/** Calls `listener` on each event of one run, or of every run for '*'. Returns the function that unsubscribes. */
export function onRunEvent(runId: string, listener: (event: RunEvent) => void): () => void {
  emitter().on(runId, listener);
  return () => {
    emitter().off(runId, listener);
  };
}

/** Yields at once, after events of these kinds, and after `againMs` without one, until the signal aborts. Events between yields are not lost. */
export async function* eachChange(
  runId: string,
  kinds: RunEvent['what'][],
  signal: AbortSignal,
  againMs?: number,
): AsyncGenerator<void> {
  let ring = () => {};
  const unsubscribe = onRunEvent(runId, ({ what }) => kinds.includes(what) && ring());
  signal.addEventListener('abort', () => ring(), { once: true });
  try {
    while (!signal.aborted) {
      const rung = new Promise<void>((resolve) => {
        ring = resolve;
      });
      yield;
      const timer = againMs === undefined ? undefined : setTimeout(ring, againMs);
      await rung;
      clearTimeout(timer);
    }
  } finally {
    unsubscribe();
  }
}
