import PQueue from 'p-queue';

/**
 * A queue for at most `limit` channels at once; sshd allows 10 per connection by default (MaxSessions), and two are
 * reserved for killing commands.
 */
export class Slots {
  private readonly queue: PQueue;

  constructor(limit = 8) {
    this.queue = new PQueue({ concurrency: limit });
  }

  /** Waits for a free channel and returns the function that frees it. Rejects with the signal's reason when aborted. */
  acquire(signal: AbortSignal): Promise<() => void> {
    return new Promise((resolve, reject) => {
      signal.throwIfAborted();
      const leave = (): void => reject(signal.reason);
      signal.addEventListener('abort', leave, { once: true });
      // Given the signal, p-queue would free the slot of a cancelled command while its channel is still open.
      void this.queue.add(async () => {
        signal.removeEventListener('abort', leave);
        if (!signal.aborted) await new Promise<void>((release) => resolve(release));
      });
    });
  }
}
