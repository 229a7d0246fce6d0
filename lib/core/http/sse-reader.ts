import { noteAvailability } from '@/lib/core/unavailable';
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
}

const firstWaitMs = 500;
const longestWaitMs = 15_000;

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

class Reader {
  private source: EventSource | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private failures = 0;
  private closed = false;

  constructor(private readonly options: StreamReader) {
    window.addEventListener('online', this.atOnce);
    this.open();
  }

  again(): void {
    this.source?.close();
    this.later(() => this.open(), 0);
  }

  close(): void {
    this.closed = true;
    clearTimeout(this.timer);
    window.removeEventListener('online', this.atOnce);
    this.source?.close();
  }

  private readonly atOnce = () => {
    if (this.failures > 1) this.later(() => this.open(), 0);
  };

  private later(run: () => void, ms: number): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(run, ms);
  }

  private open(): void {
    const { address, on, silenceMs } = this.options;
    const source = new EventSource(address());
    this.source?.close();
    this.source = source;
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
  }

  private alive(): void {
    const { silenceMs, onLink } = this.options;
    if (this.failures > 0) noteAvailability();
    this.failures = 0;
    if (silenceMs !== undefined) this.later(() => this.lost(), silenceMs);
    onLink('live');
  }

  /** A browser reconnects after a dropped connection, but not after an error response. */
  private lost(): void {
    this.source?.close();
    // Streams close now and then by design, so report only one that does not reconnect at once.
    if (this.failures > 0) {
      this.options.onLink('lost');
      void isSignedOut().then((out) => out && !this.closed && leaveForSignIn());
    }
    this.later(() => this.open(), waitMs(this.failures++));
  }
}

/** Keeps an event stream open until `close`, even after proxy or server errors. Redirects signed-out users to the sign-in page. `again` reconnects immediately. */
export function keepStream(options: StreamReader): { again: () => void; close: () => void } {
  const reader = new Reader(options);
  return { again: () => reader.again(), close: () => reader.close() };
}
