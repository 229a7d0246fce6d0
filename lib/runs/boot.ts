import 'server-only';
import type { RunDeps } from './deps';
import { openEngine } from './engine';
import { reconcileRuns } from './reconcile';

/**
 * Marks runs left by a dead process as interrupted, then starts executing queued runs. Call once at boot, after the
 * actions are registered. Returns the ids of the interrupted runs.
 */
export async function startEngine(deps: Partial<RunDeps> = {}): Promise<string[]> {
  const interrupted = await reconcileRuns();
  openEngine(deps);
  return interrupted;
}
