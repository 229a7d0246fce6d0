import type { ClusterStatus } from './types';

interface CadenceHooks {
  /** Milliseconds between polls, depending on whether the cluster is watched. */
  intervalMs: (watched: boolean) => number;
  /** Resolves when a background poll may start. Undefined means at once. */
  nextTurn?: () => Promise<void> | undefined;
  /** Whether a run explains why nodes come and go. */
  isChanging?: () => boolean;
}

export interface PollerHooks extends CadenceHooks {
  changed: (status: ClusterStatus, before: ClusterStatus | undefined) => void;
  /** Called after every response from a controller, even if nothing changed. */
  confirmed: (status: ClusterStatus) => void;
}

/** After a sign of trouble, Deck polls this often and for this long. Short failures would fall between other polls. */
const ATTENTION_MS = { every: 2000, lasts: 120_000 };

export const hasWorsened = (before: ClusterStatus, { leader, nodes }: ClusterStatus): boolean =>
  (before.leader !== null && before.leader.alias !== leader?.alias) ||
  nodes.some(
    ({ health, unconfirmed }, at) =>
      health !== 'running' && !unconfirmed && before.nodes[at]?.health === 'running',
  );

/** Decides when one cluster is polled. */
export class Cadence {
  private watchers = 0;
  /** As `performance.now()`. */
  private attentiveUntil = 0;
  /** Callbacks that cut short the waits in `turn`. */
  private readonly waits = new Set<() => void>();

  constructor(
    private readonly hooks: CadenceHooks,
    private readonly wake: () => void,
  ) {}

  get isWatched(): boolean {
    return this.watchers > 0;
  }

  /** Deck then calls every node itself. */
  get isAttentive(): boolean {
    return this.isWatched || performance.now() < this.attentiveUntil;
  }

  nextMs(): number {
    const watchedMs = this.hooks.intervalMs(true);
    if (this.isWatched) return watchedMs;
    // At a fixed interval, every poll could miss a periodic failure.
    const idleMs = this.hooks.intervalMs(false) * (0.8 + 0.4 * Math.random());
    return this.isAttentive ? Math.min(idleMs, Math.max(ATTENTION_MS.every, watchedMs)) : idleMs;
  }

  watch(): () => void {
    this.watchers++;
    this.hurry();
    let done = false;
    return () => {
      if (!done) this.watchers--;
      done = true;
    };
  }

  /** Call at a sign of trouble. */
  attend(): void {
    if (this.hooks.isChanging?.()) return;
    const wasAttentive = this.isAttentive;
    this.attentiveUntil = performance.now() + ATTENTION_MS.lasts;
    if (!wasAttentive) this.wake();
  }

  hurry(): void {
    this.endWaits();
    this.wake();
  }

  endWaits(): void {
    for (const end of this.waits) end();
  }

  /** Polls of an unwatched cluster wait for their turn, unless they were asked for or `endWaits` is called. */
  async turn(isAsked: boolean): Promise<void> {
    const turn = !isAsked && !this.isWatched && this.hooks.nextTurn?.();
    if (!turn) return;
    await new Promise<void>((resolve) => {
      this.waits.add(resolve);
      void turn.then(resolve).then(() => this.waits.delete(resolve));
    });
  }
}
