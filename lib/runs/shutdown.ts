import 'server-only';
import { closeAll } from '@/lib/core/async/shutdown';
import { closeEngine } from './engine';

/**
 * For SIGTERM: closes event streams, accepts no more runs, and stops the running ones, which are stored as
 * interrupted with their logs. Returns within `graceMs` (default 8 s).
 */
export async function stopEngine({ graceMs = 8000 }: { graceMs?: number } = {}): Promise<void> {
  closeAll();
  await closeEngine(graceMs);
}
