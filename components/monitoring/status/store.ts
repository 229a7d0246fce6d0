import type { ClusterStatus, StatusSummary } from '@/lib/monitoring/status/types';
import type { LiveEvents } from '@/lib/monitoring/status/wire';

/** `connecting` until the first event of a stream, `lost` while Deck cannot be reached. */
export type LiveLink = 'connecting' | 'live' | 'lost';

export type AlertCounts = LiveEvents['alerts'];

export interface LiveState {
  link: LiveLink;
  /** The status of the open cluster. */
  cluster?: ClusterStatus;
  summaries: StatusSummary[];
  alerts: AlertCounts;
  /** Deck's own disk is full. */
  diskFull?: boolean;
  /** The cluster that the page is about, if its address does not say so. */
  watched?: string | undefined;
  /** Name of the open stream, used to report which nodes are on screen. */
  stream?: string;
}

/** When the status was last confirmed (server time), and the browser's clock offset. */
export interface LiveClock {
  at?: number;
  intervalMs?: number;
  aheadMs: number;
}

/** State from the tab's event stream. The clock is kept separately so that its ticks do not re-render tables. */
export class LiveStore {
  state: LiveState;
  /** The state at the time the server rendered the page. */
  readonly first: LiveState;
  clock: LiveClock = { aheadMs: 0 };
  /** The `tabTime` at which the stream last showed that it works. */
  heardAt = 0;
  /** Nodes on screen, by the part of the page that shows them. */
  readonly onScreen = new Map<string, string[]>();
  readonly #listeners = new Set<() => void>();

  constructor(first: Pick<LiveState, 'summaries' | 'alerts'>) {
    this.first = { link: 'connecting', ...first };
    this.state = this.first;
  }

  set(change: Partial<LiveState>): void {
    this.state = { ...this.state, ...change };
    for (const listener of this.#listeners) listener();
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /** The estimated server time in ms. */
  readonly serverNow = (): number => Date.now() - this.clock.aheadMs;
}
