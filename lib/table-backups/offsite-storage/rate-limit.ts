import { setTimeout as sleep } from 'node:timers/promises';

/** Timers are coarse, so a caller may catch up by this much. */
const BURST_MS = 100;

/** Spreads the bytes of all its callers over time. */
export class RateLimit {
  private freeAt = 0;

  constructor(public bytesPerSecond = Number.POSITIVE_INFINITY) {}

  msFor(bytes: number): number {
    return (bytes / this.bytesPerSecond) * 1000;
  }

  /** Resolves when this many bytes may pass. */
  async take(bytes: number, signal: AbortSignal): Promise<void> {
    const now = performance.now();
    this.freeAt = Math.max(this.freeAt, now - BURST_MS) + this.msFor(bytes);
    if (this.freeAt > now) await sleep(this.freeAt - now, undefined, { signal });
  }

  /** Yields `data` in slices, each when it may pass. */
  async *slices(data: Buffer, signal: AbortSignal): AsyncGenerator<Buffer> {
    const size = Number.isFinite(this.bytesPerSecond) ? 64 * 1024 : 256 * 1024;
    for (let at = 0; at < data.length; at += size) {
      const slice = data.subarray(at, at + size);
      await this.take(slice.length, signal);
      yield slice;
    }
  }
}
