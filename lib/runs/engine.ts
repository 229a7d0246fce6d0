import 'server-only';
import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { afresh } from '@/lib/core/async/answers';
import { toAppError } from '@/lib/core/errors/errors';
import { logger } from '@/lib/core/logger';
import { noteFault, outsideJob } from '@/lib/core/scheduler/faults';
import { type Job, startJob } from '@/lib/core/scheduler/scheduler';
import { singleton } from '@/lib/core/singleton';
import { db } from '@/lib/platform/db/client';
import { productDeps, type RunDeps } from './deps';
import { deckFault } from './error-view';
import { executeRun } from './execute';
import { stored } from './retry-write';
import { StopError } from './stop';
import { finishRun } from './store';

interface RunHandle {
  abort: AbortController;
  ended: Promise<void>;
}

interface Engine {
  accepting: boolean;
  deps: RunDeps;
  handles: Map<string, RunHandle>;
  polling: Promise<void> | undefined;
  pollAgain: boolean;
  job: Job | undefined;
}

/** Queued runs start as soon as they are created. This poll finds those whose wake-up was lost. */
const CHECK_MS = 5000;

const engine = () =>
  singleton<Engine>('run-engine', () => ({
    accepting: false,
    deps: productDeps(),
    handles: new Map(),
    polling: undefined,
    pollAgain: false,
    job: undefined,
  }));

/** Starts executing queued runs. */
export function openEngine(deps: Partial<RunDeps> = {}): void {
  const state = engine();
  state.deps = { ...productDeps(), ...deps };
  state.accepting = true;
  state.job = startJob({
    name: 'run-queue',
    title: { en: 'Start queued runs', zh: '启动排队中的任务' },
    firstMs: CHECK_MS,
    everyMs: CHECK_MS,
    run: async () => {
      nudgeEngine();
      await state.polling;
    },
  });
  nudgeEngine();
}

/** Stops accepting runs, aborts the running ones, and waits up to `graceMs` for them. */
export async function closeEngine(graceMs: number): Promise<void> {
  const state = engine();
  state.accepting = false;
  state.job?.stop();
  await state.polling;
  for (const handle of state.handles.values()) handle.abort.abort(new StopError('shutdown'));
  const ends = Promise.all([...state.handles.values()].map((handle) => handle.ended));
  await Promise.race([ends, new Promise((resolve) => setTimeout(resolve, graceMs).unref())]);
}

/** Returns whether this process executes queued runs. */
export function isEngineOpen(): boolean {
  return engine().accepting;
}

/** Returns whether this process executes the run. */
export function isExecuting(runId: string): boolean {
  return engine().handles.has(runId);
}

/** Aborts a run. Returns false if this process is not executing it. */
export function abortRun(runId: string): boolean {
  const handle = engine().handles.get(runId);
  handle?.abort.abort(new StopError('cancel'));
  return handle !== undefined;
}

/** Wakes the engine to check for queued runs. Does nothing if this process's engine is not open. */
export function nudgeEngine(): void {
  const state = engine();
  if (!state.accepting) return;
  if (state.polling) {
    state.pollAgain = true;
    return;
  }
  state.polling = takeQueued(state)
    .catch((error) => {
      noteFault(error);
      logger().error({ err: error }, 'queued runs could not be read');
    })
    .finally(() => {
      state.polling = undefined;
      if (state.pollAgain) nudgeEngine();
    });
}

async function takeQueued(state: Engine): Promise<void> {
  state.pollAgain = false;
  const queued = await db().run.findMany({
    where: { status: 'queued' },
    select: { id: true },
    orderBy: { createdAt: 'asc' },
  });
  for (const { id } of queued) if (state.accepting && !state.handles.has(id)) launch(state, id);
}

/** Ends a run that nothing executes any more, however long that takes. One that is still queued is taken again. */
async function interrupt(state: Engine, runId: string, cause: unknown): Promise<void> {
  const where = { id: runId, status: { in: ['running', 'cancelling'] } };
  const end = async (): Promise<void> => {
    if ((await db().run.count({ where })) > 0)
      await finishRun(runId, 'interrupted', deckFault(toAppError(cause).code));
  };
  // After a shutdown, the next start does this.
  while (state.accepting) {
    try {
      return await stored(end);
    } catch (error) {
      state.job?.report(error);
      await sleep(CHECK_MS);
    }
  }
}

/** The handle is registered before the run is claimed, so that a cancel always finds a running run. */
function launch(state: Engine, runId: string): void {
  const abort = new AbortController();
  setMaxListeners(0, abort.signal);
  const ended = outsideJob(() => afresh(() => executeRun(runId, abort.signal, state.deps)))
    .catch((error) => {
      state.job?.report(error);
      logger().error({ err: error, runId }, 'the state of a run could not be saved');
      return interrupt(state, runId, error);
    })
    .finally(() => {
      state.handles.delete(runId);
    });
  state.handles.set(runId, { abort, ended });
}
