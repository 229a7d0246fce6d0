import { setTimeout as sleep } from 'node:timers/promises';
import type { Text } from '@/lib/core/text';
import { Failure } from './failure';

const QUICK_DELAYS_MS = [500, 2000];
const PAUSE_MS = 1000;
/** Long enough for Deck or its proxy to restart, or for a standby to take over. */
const OUTAGE_MS = 120_000;
/** Deck works when it answers with these, and a restart would not end them. */
const NO_OUTAGE = ['STATUS-UNKNOWN', 'DECK-DISK-FULL'];

export const isOutage = (error: unknown): error is Failure =>
  error instanceof Failure && error.transient && !NO_OUTAGE.includes(error.problem.code);

export const tryingAgain = ({ problem: { text } }: Failure): Text => ({
  en: `${text.en} Trying again…`,
  zh: `${text.zh}正在重试……`,
});

/** Decides for all requests of one command how long they are repeated. */
export class Retries {
  /** Deck has answered at this address. */
  hasAnswered = false;
  private deadline = -Infinity;
  private outageSince: number | undefined;

  constructor(private readonly onOutage?: (notice: Text) => void) {}

  /** Call it once something goes on in Deck. Every later request then outlasts an outage, until `deadline` at most. */
  outlastOutages(deadline = Infinity): void {
    this.deadline = deadline;
  }

  /** Sends a request that is safe to repeat. One that `isSlow` is repeated only to outlast an outage. */
  async run<T>(send: () => Promise<T>, isSlow = false): Promise<T> {
    const quick = isSlow ? [] : [...QUICK_DELAYS_MS];
    // p-retry has one backoff per call, but an outage has its own pause and a limit that all requests share.
    for (;;) {
      try {
        const answer = await send();
        this.outageSince = undefined;
        return answer;
      } catch (error) {
        if (!isOutage(error)) this.outageSince = undefined;
        if (!(error instanceof Failure && error.transient)) throw error;
        const pause = this.outlasts(error) ? PAUSE_MS : undefined;
        const delay = quick.shift() ?? pause;
        if (delay === undefined) throw error;
        await sleep(delay);
      }
    }
  }

  private outlasts(error: Failure): boolean {
    const now = performance.now();
    // A wrong address must fail at once.
    const isRightAddress = this.hasAnswered || error.problem.code.startsWith('PROXY-');
    if (!isOutage(error) || !isRightAddress || now >= this.deadline) return false;
    if (this.outageSince === undefined) this.onOutage?.(tryingAgain(error));
    this.outageSince ??= now;
    return now < this.outageSince + OUTAGE_MS;
  }
}
