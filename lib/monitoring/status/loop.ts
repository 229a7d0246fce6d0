import 'server-only';
import { afresh } from '@/lib/core/async/answers';
import { logger } from '@/lib/core/logger';

/** Requests bring at most one iteration forward in this time, which is the pace of an open page. */
const ASKED_MS = 1000;

export type Work = (isAsked: boolean) => Promise<void>;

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
  /** The requests that wait for the next iteration. */
  private readonly waiting: (() => void)[] = [];
  /** As `performance.now()`. */
  private readonly at = { due: 0, asked: -ASKED_MS, ended: -ASKED_MS };

  /** While `needsRest`, a request also keeps its distance from iterations that were not asked for. */
  constructor(
    private readonly work: Work,
    private readonly intervalMs: () => number,
    private readonly needsRest?: () => boolean,
  ) {
    this.schedule();
  }

  /** Runs the task now, or as soon as the current iteration finishes. */
  wake(): void {
    if (this.running) this.again = true;
    else this.turn();
  }

  /** Brings the next iteration forward, and resolves when it has ended or the loop is stopped. */
  async next(): Promise<void> {
    if (this.stopped) return;
    await new Promise<void>((resolve) => {
      if (this.waiting.push(resolve) === 1 && !this.running) this.schedule();
    });
  }

  stop(): void {
    this.stopped = true;
    clearTimeout(this.timer);
    for (const resolve of this.waiting.splice(0)) resolve();
  }

  private schedule(): void {
    const { due, asked, ended } = this.at;
    const at = this.waiting.length > 0 ? Math.min(due, (this.needsRest?.() ? ended : asked) + ASKED_MS) : due;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.turn(), Math.max(0, at - performance.now()));
  }

  private turn(): void {
    clearTimeout(this.timer);
    if (this.stopped) return;
    this.running = true;
    this.again = false;
    const began = performance.now();
    const served = this.waiting.splice(0);
    if (served.length > 0) this.at.asked = began;
    afresh(() => this.work(served.length > 0))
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
        for (const resolve of served) resolve();
        if (this.stopped) return;
        this.at.ended = performance.now();
        this.at.due = this.again ? 0 : began + this.share * this.intervalMs();
        this.share = 1;
        this.schedule();
      });
  }
}
