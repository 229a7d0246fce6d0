// Tells a piece of work how long its scans took, so that its time limit and its next start can allow for them.
import { AsyncLocalStorage } from 'node:async_hooks';
import { singleton } from '@/lib/core/singleton';

/** Less scanning than this is not worth a pause, so small clusters never have one. */
export const SLOW_MS = 1000;

const current = () => singleton('scan-meters', () => new AsyncLocalStorage<ScanMeter[]>());

export const activeMeters = (): ScanMeter[] => current().getStore() ?? [];

export class ScanMeter {
  private readonly busy = new Map<string, number>();
  private pending = 0;
  private since = 0;
  private waited = 0;

  /** Measures the scans that `work` requests, however deep in its calls. */
  readonly run = <T>(work: () => T): T => current().run([...activeMeters(), this], work);

  begin(): void {
    if (this.pending++ === 0) this.since = performance.now();
  }

  end(site: string, busyMs: number): void {
    if (--this.pending === 0) this.waited += performance.now() - this.since;
    this.busy.set(site, (this.busy.get(site) ?? 0) + busyMs);
  }

  /** The time during which a scan was queued or running. */
  get waitedMs(): number {
    return this.waited + (this.pending > 0 ? performance.now() - this.since : 0);
  }

  /** The time that the busiest node spent on them. */
  get busiestMs(): number {
    return Math.max(0, ...this.busy.values());
  }
}

interface Timer extends Pick<ScanMeter, 'run'> {
  /** Starts the time again, unless the timer has ended. */
  renew(): void;
  end(): void;
}

/** Calls `expire` after `ms`. Scans inside `run` do not count, because each has a limit of its own. */
export function timerBesideScans(ms: number, expire: () => void): Timer {
  const meter = new ScanMeter();
  let granted = 0;
  const check = (): void => {
    const owed = meter.waitedMs - granted;
    granted += owed;
    if (owed >= 1) timer = setTimeout(check, owed);
    else expire();
  };
  let timer = setTimeout(check, ms);
  let hasEnded = false;
  return {
    run: meter.run,
    renew() {
      if (hasEnded) return;
      clearTimeout(timer);
      granted = meter.waitedMs;
      timer = setTimeout(check, ms);
    },
    end() {
      hasEnded = true;
      clearTimeout(timer);
    },
  };
}

/** Gives `work` a signal like `AbortSignal.timeout(ms)`, for which scans do not count. */
export function limitBesideScans<T>(ms: number, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const limit = new AbortController();
  const { run, end } = timerBesideScans(ms, () => limit.abort(new DOMException(`${ms} ms`, 'TimeoutError')));
  return run(() => work(limit.signal)).finally(end);
}
