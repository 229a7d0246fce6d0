import 'server-only';
import { logger } from '@/lib/core/logger';

/** Repeats a task `intervalMs` after it last started, never concurrently. Errors are logged and do not stop the loop. */
export class Loop {
  /** The error of the last iteration. */
  error: unknown;
  private stopped = false;
  private again = false;
  private running = false;
  /** Shortens the first wait, so that loops started together do not stay in lockstep. */
  private share = 0.1 + 0.9 * Math.random();
  private timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly work: () => Promise<void>,
    private readonly intervalMs: () => number,
  ) {
    this.timer = setTimeout(() => this.turn(), 0);
  }

  /** Runs the task now, or as soon as the current iteration finishes. */
  wake(): void {
    if (this.running) this.again = true;
    else this.turn();
  }

  stop(): void {
    this.stopped = true;
    clearTimeout(this.timer);
  }

  private turn(): void {
    clearTimeout(this.timer);
    if (this.stopped) return;
    this.running = true;
    this.again = false;
    const began = performance.now();
    this.work()
      .then(
        () => {
          this.error = undefined;
        },
        (err: unknown) => {
          this.error = err;
          logger().error({ err }, 'polling a cluster failed');
        },
      )
      .finally(() => {
        this.running = false;
        if (this.stopped) return;
        const rest = this.again ? 0 : Math.max(0, began + this.share * this.intervalMs() - performance.now());
        this.share = 1;
        this.timer = setTimeout(() => this.turn(), rest);
      });
  }
}
