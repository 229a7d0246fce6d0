import { BUILD, BUILD_KEY } from '@/lib/core/browser/build';
import { noteAvailability } from '@/lib/core/browser/unavailable';
import { type FetchError, fetchJson } from './fetch-json';

/** Options for reading server-sent events in a browser. */
interface StreamReader {
  /** Returns the stream's URL. Called for each connection, so that it can resume after the last event. */
  address: () => string;
  /** Handlers by event type. Each receives the event's data and id. */
  on: Record<string, (data: never, id: string) => void>;
  /** A stream with no event for this long counts as disconnected. Omit where silence is normal. */
  silenceMs?: number;
  /** Called with `lost` once the first reconnect has failed. */
  onLink: (link: 'live' | 'lost') => void;
  /** Called whenever the connection ends, even if it is about to open again. */
  onGap?: () => void;
  /** It is cheap to reopen, so it gives way before other streams. */
  yieldsFirst?: boolean;
}

const firstWaitMs = 500;
const longestWaitMs = 5000;
/** Over HTTP/1.1, all tabs of a browser share six connections, and pages need some too. More streams take turns. */
const MOST_STREAMS = 4;
/** Of those, the ones that do not yield first. */
const MOST_COSTLY = 2;
const TURN_MS = 2000;

function waitMs(failures: number): number {
  return Math.min(longestWaitMs, firstWaitMs * 2 ** failures) * (1 + Math.random() * 0.3);
}

let hasLeft = false;

/** Redirects to the sign-in page with a return URL. Does so only once, because the user may choose to stay with unsaved changes. */
export function leaveForSignIn(): void {
  if (hasLeft) return;
  hasLeft = true;
  const { pathname, search } = window.location;
  window.location.assign(`/sign-in?back=${encodeURIComponent(pathname + search)}`);
}

/** EventSource does not expose the response status. */
async function isSignedOut(): Promise<boolean> {
  const error = await fetchJson('/api/liveNow').then(
    () => undefined,
    (thrown: FetchError) => thrown,
  );
  noteAvailability(error);
  return error?.status === 401;
}

interface Notice {
  id: number;
  state: 'opened' | 'still open' | 'closed';
  isCheap: boolean | undefined;
}

class Reader {
  private source: EventSource | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private failures = 0;
  private closed = false;
  private readonly id = Math.random();
  /** Reaches the other streams of this and other tabs. Unlike a lock, it also exists on plain HTTP. */
  private readonly others = new BroadcastChannel('streams');
  /** The open streams that this one gives way to: newer ones of its kind, and all costly ones if it is cheap. */
  private readonly ahead = new Set<number>();

  constructor(private readonly options: StreamReader) {
    window.addEventListener('online', this.atOnce);
    document.addEventListener('visibilitychange', this.open);
    this.others.onmessage = ({ data }) => this.hear(data);
    this.open();
  }

  again(afterMs = 0): void {
    this.disconnect();
    this.later(this.open, afterMs);
  }

  close(): void {
    this.closed = true;
    this.disconnect();
    window.removeEventListener('online', this.atOnce);
    document.removeEventListener('visibilitychange', this.open);
    this.others.close();
  }

  private tell(state: Notice['state']): void {
    this.others.postMessage({ id: this.id, state, isCheap: this.options.yieldsFirst } satisfies Notice);
  }

  private hear({ id, state, isCheap }: Notice): void {
    const { yieldsFirst } = this.options;
    if (!this.source) return;
    if (state === 'closed') this.ahead.delete(id);
    else if (yieldsFirst || (state === 'opened' && !isCheap)) this.ahead.add(id);
    else if (state === 'opened') this.tell('still open');
    if (this.ahead.size >= (yieldsFirst ? MOST_STREAMS : MOST_COSTLY)) this.again(TURN_MS);
  }

  private disconnect(): void {
    clearTimeout(this.timer);
    if (!this.source) return;
    this.source.close();
    this.source = undefined;
    this.tell('closed');
    this.options.onGap?.();
  }

  private readonly atOnce = () => {
    if (this.failures > 1) this.again();
  };

  private later(run: () => void, ms: number): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(run, ms);
  }

  /** A hidden tab has no connection. It resumes when it is shown. */
  private readonly open = (): void => {
    const { address, on, silenceMs } = this.options;
    this.disconnect();
    if (document.hidden) return;
    const url = new URL(address(), location.href);
    url.searchParams.set(BUILD_KEY, BUILD);
    const source = new EventSource(url);
    this.source = source;
    this.ahead.clear();
    this.tell('opened');
    source.onopen = () => {
      hasLeft = false;
      this.alive();
    };
    source.onerror = () => this.lost();
    if (silenceMs !== undefined) this.later(() => this.lost(), silenceMs);
    for (const [event, handle] of Object.entries(on)) {
      source.addEventListener(event, ({ data, lastEventId }) => {
        this.alive();
        handle(JSON.parse(data) as never, lastEventId);
      });
    }
  };

  private alive(): void {
    const { silenceMs, onLink } = this.options;
    if (this.failures > 0) noteAvailability();
    this.failures = 0;
    if (silenceMs !== undefined) this.later(() => this.lost(), silenceMs);
    onLink('live');
  }

  /** A browser reconnects after a dropped connection, but not after an error response. */
  private lost(): void {
    // Streams close now and then by design, so report only one that does not reconnect at once.
    if (this.failures > 0) {
      this.options.onLink('lost');
      void isSignedOut().then((out) => out && !this.closed && leaveForSignIn());
    }
    this.again(waitMs(this.failures++));
  }
}

/** Keeps an event stream open until `close`, even after proxy or server errors. Redirects signed-out users to the sign-in page. `again` reconnects immediately. */
export function keepStream(options: StreamReader): { again: () => void; close: () => void } {
  const reader = new Reader(options);
  return { again: () => reader.again(), close: () => reader.close() };
}
