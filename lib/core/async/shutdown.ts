import 'server-only';
import { singleton } from '@/lib/core/singleton';

const closers = () => singleton('shutdown', () => new Set<() => void>());

/** Calls `close` at shutdown, because an open event stream keeps the server from exiting. Returns a function that unregisters it. */
export function onShutdown(close: () => void): () => void {
  closers().add(close);
  return () => {
    closers().delete(close);
  };
}

/** Calls every function registered with `onShutdown`. */
export function closeAll(): void {
  for (const close of closers()) close();
}
