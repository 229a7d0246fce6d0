// One queue per node for the calls that read all chunks (ADR 065).

import { singleton } from '@/lib/core/singleton';
import type { DdbObj } from './client';
import { EXPIRED, within } from './deadline';
import { isDdbError } from './errors';
import { repliesLate, usualDelayMs } from './reply-times';
import { activeMeters, SLOW_MS } from './scan-time';
import { wasDropped } from './signs-of-life';
import { callTimeout } from './transport-errors';

/** The shortest time limit. It grows to a multiple of the node's slowest recent scan. */
const LIMIT_MS = 120_000;
const LIMIT_FACTOR = 4;
/** During a scan, Deck checks this often that the node still responds. */
const PING_MS = 5000;
/** An overdue scan keeps others off its node for at most this long. */
const ABANDON_MS = 30 * 60_000;
/** A slow request is repeated only after this part of its duration. */
const PAUSE = 0.5;

export interface Scan {
  site: string;
  sessionId: string;
  /** The expensive function. */
  name: string;
  /** Requests with the same key have the same result. */
  key: string;
  /** Can only lengthen the limit. */
  timeoutMs: number;
  /** Ends this caller's wait with its reason, but not the scan. */
  signal: AbortSignal;
  /** Settles only when the node responds or the connection ends. */
  send(): Promise<DdbObj>;
  hangUp(): void;
  isAlive(): Promise<boolean>;
}

interface Caller extends Scan {
  sentAt?: number | undefined;
  resolve(answer: DdbObj): void;
  reject(error: unknown): void;
}

/** The delay that every call to a busy node has is not the scan's cost. */
const workIn = (site: string, ms: number): number =>
  repliesLate(site) ? Math.max(1, ms - usualDelayMs(site)) : ms;

class NodeQueue {
  private readonly waiting = new Set<Caller>();
  private readonly lastMs = new Map<string, number>();
  private readonly pausing = new Set<string>();
  running: Scan | undefined;
  /** Set while the node may still be working on a scan that timed out. */
  private overdue: Error | undefined;

  get slowestMs(): number {
    return Math.max(0, ...this.lastMs.values());
  }

  add(caller: Caller): void {
    if (this.overdue) throw this.overdue;
    this.waiting.add(caller);
    this.next();
  }

  /** Only callers that are waiting when a scan begins share it, so no result is older than its request. */
  private next(): void {
    for (const caller of this.waiting) if (caller.signal.aborted) this.waiting.delete(caller);
    const first = [...this.waiting].find(({ key }) => !this.pausing.has(key));
    if (this.running || !first) return;
    const callers = [...this.waiting].filter(({ key }) => key === first.key);
    for (const caller of callers) {
      this.waiting.delete(caller);
      caller.sentAt = performance.now();
    }
    this.running = first;
    void this.serve(first, callers).finally(() => {
      this.running = undefined;
      this.overdue = undefined;
      this.next();
    });
  }

  private async serve(first: Caller, callers: Caller[]): Promise<void> {
    const began = performance.now();
    const answer = first.send();
    try {
      const result = await this.watch(answer, first, callers);
      if (result === EXPIRED) return first.hangUp();
      this.record(first, performance.now() - began);
      for (const caller of callers) caller.resolve(result);
    } catch (error) {
      const tookMs = performance.now() - began;
      const isCut = isDdbError(error, 'DDB-CLOSED');
      for (const caller of callers)
        if (isCut && caller !== first && !this.overdue) this.waiting.add(caller);
        else caller.reject(error);
      // The node does not stop working when a connection breaks.
      const leftMs = (this.lastMs.get(first.name) ?? 0) - tookMs;
      if (isCut && leftMs >= SLOW_MS) await new Promise((resolve) => setTimeout(resolve, leftMs));
      if (!isCut && tookMs >= SLOW_MS) this.record(first, tookMs);
    }
  }

  /** At the time limit, or when the node falls silent, fails all callers but keeps waiting for the response. */
  private async watch(
    answer: Promise<DdbObj>,
    first: Caller,
    callers: Caller[],
  ): Promise<DdbObj | typeof EXPIRED> {
    const began = performance.now();
    const limitMs = Math.max(
      LIMIT_MS,
      LIMIT_FACTOR * this.slowestMs,
      ...callers.map((each) => each.timeoutMs),
    );
    let isAlive = true;
    while (isAlive && performance.now() - began < limitMs) {
      const result = await within(answer, PING_MS);
      if (result !== EXPIRED) return result;
      const sooner = await Promise.race([answer, first.isAlive()]);
      if (typeof sooner !== 'boolean') return sooner;
      isAlive = sooner;
    }
    const waitedMs = Math.round((performance.now() - began) / 1000) * 1000;
    this.overdue = callTimeout(first.site, first.name, waitedMs, false);
    for (const caller of callers) {
      // An outage says nothing about what a scan costs.
      if (!isAlive) caller.sentAt = undefined;
      caller.reject(callTimeout(first.site, first.name, waitedMs, true));
    }
    for (const caller of this.waiting) caller.reject(this.overdue);
    this.waiting.clear();
    const late = await within(answer, ABANDON_MS);
    return isAlive ? late : EXPIRED;
  }

  private record({ site, name, key }: Scan, waitedMs: number): void {
    const tookMs = workIn(site, waitedMs);
    this.lastMs.set(name, tookMs);
    if (tookMs < SLOW_MS) return;
    this.pausing.add(key);
    setTimeout(() => {
      this.pausing.delete(key);
      this.next();
    }, tookMs * PAUSE);
  }
}

const queues = () => singleton('scan-queues', () => new Map<string, NodeQueue>());

export const scanningSessionId = (site: string): string | undefined => queues().get(site)?.running?.sessionId;

/** True if a node's scans take several seconds, so that optional ones are better left out. */
export const scansSlowly = (site: string): boolean => (queues().get(site)?.slowestMs ?? 0) >= 5 * SLOW_MS;

/** Runs a scan when its node has no other. Throws DDB-TIMEOUT, the signal's reason, or what `send` throws. */
export async function queueScan(scan: Scan): Promise<DdbObj> {
  const { site, signal } = scan;
  signal.throwIfAborted();
  const queue = queues().get(site) ?? new NodeQueue();
  queues().set(site, queue);
  const meters = activeMeters();
  let caller: Caller | undefined;
  const leave = (): void => caller?.reject(signal.reason);
  signal.addEventListener('abort', leave);
  for (const meter of meters) meter.begin();
  try {
    return await new Promise<DdbObj>((resolve, reject) => {
      caller = { ...scan, resolve, reject };
      queue.add(caller);
    });
  } finally {
    signal.removeEventListener('abort', leave);
    const sentAt = caller?.sentAt;
    // A stall must not put off the check that follows it.
    const busyMs =
      sentAt === undefined || wasDropped(site, sentAt) ? 0 : workIn(site, performance.now() - sentAt);
    for (const meter of meters) meter.end(site, busyMs);
  }
}
