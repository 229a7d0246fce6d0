import 'server-only';
import { EventEmitter } from 'node:events';
import { singleton } from '@/lib/core/singleton';

const emitter = () => singleton('alert-events', () => new EventEmitter().setMaxListeners(0));

/** Notifies this process's listeners that alerts were raised, cleared or acknowledged. */
export function emitAlertsChange(): void {
  emitter().emit('change');
}

/** Calls `listener` after alerts were raised, cleared or acknowledged. Returns an unsubscribe function. */
export function onAlertsChange(listener: () => void): () => void {
  emitter().on('change', listener);
  return () => {
    emitter().off('change', listener);
  };
}

/** Schedules a delivery shortly after `inMs`. */
export function nudgeDeliveries(inMs: number): void {
  emitter().emit('nudge', inMs);
}

/** Calls `listener` with the wait in ms when new messages have been stored. */
export function onNudge(listener: (inMs: number) => void): void {
  emitter().on('nudge', listener);
}
