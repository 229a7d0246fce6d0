import { setMaxListeners } from 'node:events';
import { AppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import { Slots } from '@/lib/protocols/ssh/slots';

/** Viewers can ask too, and each summary keeps a core busy. */
const RUNNING = 2;
const WAITING = 8;

const queue = () => singleton('workload-queue', () => ({ slots: new Slots(RUNNING), asked: 0 }));

const busy = () =>
  new AppError('WORKLOAD-BUSY', {
    en: 'Too many query summaries are already running or waiting.',
    zh: '正在执行或排队的查询汇总过多。',
    remedy: { en: 'Try again in a minute, or cancel another summary.', zh: '请稍后重试，或取消其他汇总。' },
  });

const cancelled = () =>
  new AppError('WORKLOAD-CANCELLED', {
    en: 'The query summary was cancelled.',
    zh: '查询汇总已取消。',
    remedy: { en: 'Ask for the period again.', zh: '请重新查询该时间段。' },
  });

/** Runs a summary when a place is free. Its signal also aborts once it has ended. Throws WORKLOAD-BUSY and WORKLOAD-CANCELLED. */
export async function inTurn<T>(
  caller: AbortSignal | undefined,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const state = queue();
  if (state.asked >= RUNNING + WAITING) throw busy();
  const stop = new AbortController();
  const { signal } = stop;
  // Every node's commands listen.
  setMaxListeners(0, signal);
  caller?.addEventListener('abort', () => stop.abort(), { signal });
  if (caller?.aborted) stop.abort();
  state.asked++;
  try {
    const release = await state.slots.acquire(signal);
    return await work(signal).finally(release);
  } catch (error) {
    throw signal.aborted ? cancelled() : error;
  } finally {
    state.asked--;
    stop.abort();
  }
}
