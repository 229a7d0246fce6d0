import { setMaxListeners } from 'node:events';
import { watchProgress } from '@/lib/core/async/progress';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import { timerBesideScans } from '@/lib/protocols/dolphindb/scan-time';

/** Why running work is told to stop. */
export type StopCause = 'cancel' | 'shutdown' | 'deadline';

/** The reason of an aborted signal. A step also fails with it if it has no more specific error. */
export class StopError extends AppError {
  override name = 'StopError';
  constructor(
    readonly stopCause: StopCause,
    seen?: string,
  ) {
    super(codes[stopCause], { ...sentences[stopCause], ...(seen ? { seen } : {}) });
  }
}

/** Returns whether a value is a `StopError`. It checks a field, because the run page and the engine may each have their own copy of the class. */
export function isStopError(reason: unknown): reason is StopError {
  return isAppError(reason) && 'stopCause' in reason;
}

const codes: Record<StopCause, string> = {
  cancel: 'RUN-CANCELLED',
  shutdown: 'RUN-SHUTDOWN',
  deadline: 'RUN-STEP-DEADLINE',
};
const sentences = {
  cancel: { en: 'The run was cancelled.', zh: '任务已取消。' },
  shutdown: {
    en: 'Deck was shut down while this step of the run was in progress.',
    zh: '步骤执行期间 Deck 被停止。',
  },
  deadline: { en: 'The step timed out.', zh: '步骤未在时限内完成。' },
};

/** Longest delay that setTimeout accepts. */
const MAX_MS = 2 ** 31 - 1;

/**
 * Returns a signal that follows `parent` and aborts by itself after `timeoutMs`; call `end` when the work is over.
 * Inside `run`, chunk scans do not count, and the progress of a long-running command starts the time again.
 */
export function stopScope(parent: AbortSignal, timeoutMs: number) {
  const own = new AbortController();
  setMaxListeners(0, own.signal);
  const follow = () => own.abort(parent.reason);
  const timer = timerBesideScans(Math.min(timeoutMs, MAX_MS), () =>
    own.abort(new StopError('deadline', `${timeoutMs} ms`)),
  );
  if (parent.aborted) follow();
  else parent.addEventListener('abort', follow, { once: true });
  const end = () => {
    timer.end();
    parent.removeEventListener('abort', follow);
  };
  const run = <T>(work: () => T): T => watchProgress(timer.renew, () => timer.run(work));
  return { signal: own.signal, run, renew: timer.renew, end };
}

/** Returns the work's result. If it has not settled `graceMs` after the signal aborted, rejects with the signal's reason and abandons the work. */
export async function awaitWithGrace<T>(work: Promise<T>, signal: AbortSignal, graceMs: number): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  let arm = () => {};
  const left = new Promise<never>((_, reject) => {
    arm = () => {
      timer = setTimeout(() => reject(signal.reason), graceMs);
    };
    if (signal.aborted) arm();
    else signal.addEventListener('abort', arm, { once: true });
  });
  try {
    return await Promise.race([work, left]);
  } finally {
    clearTimeout(timer);
    signal.removeEventListener('abort', arm);
  }
}
