import { performance } from 'node:perf_hooks';
import { singleton } from '@/lib/core/singleton';

const TICK_MS = 20;
/** Share of the time in which the event loop may be busy. */
const BUSY = 0.6;
/** However busy Deck is, one poll starts this often. */
const MAX_GAP_MS = 500;

const state = () => singleton('poll-pace', () => ({ waiting: [] as (() => void)[], isTicking: false }));

async function release(): Promise<void> {
  const own = state();
  own.isTicking = true;
  for (let last = performance.now(); own.waiting.length > 0; ) {
    const before = performance.eventLoopUtilization();
    await new Promise((resolve) => setTimeout(resolve, TICK_MS).unref());
    const isBusy = performance.eventLoopUtilization(before).utilization > BUSY;
    if (isBusy && performance.now() - last < MAX_GAP_MS) continue;
    last = performance.now();
    own.waiting.shift()?.();
  }
  own.isTicking = false;
}

/**
 * Resolves when Deck has time for another background poll, one caller at a time. An overloaded Deck would mistake
 * late responses for failures and send even more probes.
 */
export function whenIdle(): Promise<void> {
  return new Promise((resolve) => {
    state().waiting.push(resolve);
    if (!state().isTicking) void release();
  });
}
