import 'server-only';
import { untilAborted } from '@/lib/core/async/until-aborted';
import { type AppError, databaseFaultOf } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import { db } from './client';
import { writeSetting } from './write-setting';

const KEY = 'last-write';
const FRESH_MS = 30_000;

interface Writes {
  /** When the last check succeeded, on the monotonic clock. Absent if it failed. */
  succeededAt?: number;
  running?: Promise<void>;
}

const writes = () => singleton<Writes>('write-check', () => ({}));

const faults = () => singleton('database-faults', () => new Map<object, AppError>());

/** Records that `worker` is held up by a fault of the database. Without a fault, records that it no longer is. */
export function noteDatabaseFault(worker: object, fault?: AppError): void {
  if (fault) faults().set(worker, fault);
  else faults().delete(worker);
}

/** Returns why Deck cannot use its database now. A nearly full disk may take the check's row, but not a run's. */
export const databaseFault = (): AppError | undefined => [...faults().values()][0];

async function write(state: Writes): Promise<void> {
  try {
    const value = new Date().toISOString();
    await writeSetting(db(), KEY, value);
    state.succeededAt = performance.now();
    noteDatabaseFault(state);
  } catch (error) {
    state.succeededAt = undefined;
    noteDatabaseFault(state, databaseFaultOf(error));
    throw error;
  }
}

/** Writes one row, on the connection that all writes use. Simultaneous calls share one write. */
export function checkWrite(): Promise<void> {
  const state = writes();
  state.running ??= write(state).finally(() => {
    state.running = undefined;
  });
  return state.running;
}

/** Returns whether a write has succeeded in the last 30 seconds, or succeeds before the signal aborts. */
export async function canWrite(signal: AbortSignal): Promise<boolean> {
  const { succeededAt } = writes();
  if (succeededAt !== undefined && performance.now() - succeededAt < FRESH_MS) return true;
  return untilAborted(checkWrite(), signal).then(
    () => true,
    () => false,
  );
}
