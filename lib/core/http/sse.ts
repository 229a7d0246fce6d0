import 'server-only';
import { onShutdown } from '@/lib/core/async/shutdown';

/** Browsers reconnect automatically, and the role is then checked again. */
const STREAM_MS = 10 * 60_000;
const HEARTBEAT_MS = 15_000;

/** Headers of a stream of server-sent events. */
export const eventStreamHeaders = {
  'Content-Type': 'text/event-stream; charset=utf-8',
  'Cache-Control': 'no-store, no-transform',
  'X-Accel-Buffering': 'no',
};

/** The writing end of a stream of server-sent events; it writes nothing more once the stream has ended. */
export class EventWriter {
  /** Called with every text that is written. */
  onWrite?: (text: string) => void;
  private readonly encoder = new TextEncoder();
  private readonly waiting: (() => void)[] = [];

  /** `signal` is aborted when the stream ends. */
  constructor(
    private readonly controller: ReadableStreamDefaultController<Uint8Array>,
    readonly signal: AbortSignal,
  ) {
    signal.addEventListener('abort', () => {
      this.wake();
      try {
        controller.close();
      } catch {
        // A reader that disconnected has already closed it.
      }
    });
  }

  get isFull(): boolean {
    return !this.signal.aborted && (this.controller.desiredSize ?? 1) <= 0;
  }

  event(name: string, data: unknown, id?: number | string): void {
    this.write(`event: ${name}\n${id === undefined ? '' : `id: ${id}\n`}data: ${JSON.stringify(data)}\n\n`);
  }

  write(text: string): void {
    if (this.signal.aborted) return;
    this.controller.enqueue(this.encoder.encode(text));
    this.onWrite?.(text);
  }

  /** Sends a comment now and then, for streams in which silence is normal. */
  keepAlive(): void {
    const heartbeat = setInterval(() => this.write(': heartbeat\n\n'), HEARTBEAT_MS);
    this.signal.addEventListener('abort', () => clearInterval(heartbeat));
  }

  /** Waits for buffer space, so that a slow reader delays its own stream and does not fill the server's memory. */
  async room(): Promise<void> {
    while (this.isFull) await new Promise<void>((resolve) => this.waiting.push(resolve));
  }

  /** Wakes writers that are waiting for buffer space. */
  wake(): void {
    for (const resolve of this.waiting.splice(0)) resolve();
  }
}

/** Returns a stream of what `begin` writes. It closes on `end`, on disconnect, at shutdown or after ten minutes. */
export function eventStream(
  reader: AbortSignal,
  bufferBytes: number,
  begin: (out: EventWriter, end: () => void) => void,
): ReadableStream<Uint8Array> {
  const stop = new AbortController();
  const end = () => stop.abort();
  let out: EventWriter;
  const start = (controller: ReadableStreamDefaultController<Uint8Array>) => {
    out = new EventWriter(controller, stop.signal);
    // Even if `begin` throws, whatever it has set up is cleaned up.
    try {
      begin(out, end);
    } finally {
      endsWith(stop, reader);
    }
  };
  const buffer = new ByteLengthQueuingStrategy({ highWaterMark: bufferBytes });
  return new ReadableStream({ start, pull: () => out.wake(), cancel: end }, buffer);
}

/** Aborts `stop` when the reader disconnects, at shutdown and after ten minutes. */
function endsWith(stop: AbortController, reader: AbortSignal): void {
  const leave = () => stop.abort();
  const longest = setTimeout(leave, STREAM_MS);
  const forget = onShutdown(leave);
  stop.signal.addEventListener('abort', () => {
    clearTimeout(longest);
    forget();
    reader.removeEventListener('abort', leave);
  });
  if (reader.aborted) leave();
  else reader.addEventListener('abort', leave, { once: true });
}
