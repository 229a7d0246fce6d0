// The one place where background work is repeated, so that no failure of it goes unnoticed (ADR 055).
import 'server-only';
import { afresh } from '@/lib/core/async/answers';
import { onShutdown } from '@/lib/core/async/shutdown';
import { AppError } from '@/lib/core/errors/errors';
import { type PublicError, publicError } from '@/lib/core/http/http';
import { logger } from '@/lib/core/logger';
import { singleton } from '@/lib/core/singleton';
import type { Text } from '@/lib/core/text';
import { collectFaults, type Faults, isOwnFault, throwFault } from './faults';

/** The stored result of a job's latest work, which a user or another Deck may have started. */
export interface Outcome {
  at: Date;
  error?: AppError;
  /** The error stays until someone acts, so the job is failing at once. */
  isLasting?: boolean;
}

/** What a job can tell the scheduler about the current round. */
export interface Round {
  /** Sets the pause before the next round, also if this one throws. */
  nextIn(ms: number): void;
  /** Nothing was due, so this round is no success and does not clear an earlier failure. With `last`, the state follows that. */
  skip(last?: Outcome): void;
  /**
   * Waits a second for work that keeps its own parts from overlapping, so that one slow part does not delay the
   * others. If the work fails or hangs later, that still counts.
   */
  waitBriefly(work: Promise<void>): Promise<void>;
}

export interface JobSpec {
  /** Published as a metric label, so never rename it. */
  name: string;
  title: Text;
  firstMs: number;
  /** The pause between the end of a round and the start of the next. */
  everyMs: number;
  /** A round that takes longer counts as failing. The default is 15 minutes. */
  hangsAfterMs?: number;
  /** Fails by throwing, or through `noteFault`. Users see the text of an AppError. */
  run(round: Round): Promise<unknown>;
  /** False while nothing is configured for the job. It still runs, but a round without errors proves nothing. */
  isUsed?(): Promise<boolean>;
}

export interface Job {
  /** Starts a round within `inMs`, or after the current one. */
  runSoon(inMs?: number): void;
  /** Records an error of related work outside the rounds, if it is Deck's own fault. */
  report(error: unknown): void;
  stop(): void;
}

/** What this process has seen of a job. */
export interface JobState {
  name: string;
  title: Text;
  /** `retrying` after a failed round; `failing` after three in a row, after a lasting error, or while a round hangs. */
  health: 'waiting' | 'unused' | 'ok' | 'retrying' | 'failing';
  /** Failed rounds since the last success. */
  failures: number;
  lastSuccessAt?: Date;
  lastError?: PublicError & { at: Date };
}

const HANGS_AFTER_MS = 15 * 60_000;
const BRIEF_MS = 1000;
const FAILING_FROM = 3;
/** A daily job must not wait a day for its next attempt. */
const MAX_RETRY_MS = 15 * 60_000;

const hanging = (): AppError =>
  new AppError('BACKGROUND-JOB-HANGS', {
    en: 'This background job has not finished in time, and cannot start again until it does.',
    zh: '该后台作业未按时结束，结束之前无法再次执行。',
    remedy: {
      en: 'Check Deck’s log and the services that the job uses. If the job does not recover, restart Deck.',
      zh: '请检查 Deck 的日志以及该作业使用的服务。如果作业仍未恢复，请重启 Deck。',
    },
  });

class ScheduledJob implements Job {
  readonly state: JobState;
  private timer: NodeJS.Timeout | undefined;
  /** When the next round starts, on the monotonic clock. */
  private dueAt = Number.POSITIVE_INFINITY;
  private isRunning = false;
  private isStopped = false;
  /** Work that has hung and still not ended. */
  private readonly hung = new Set<Promise<unknown>>();
  private readonly forget = onShutdown(() => this.stop());

  constructor(private readonly spec: JobSpec) {
    this.state = {
      name: spec.name,
      title: spec.title,
      health: 'waiting',
      failures: 0,
    };
  }

  runSoon(inMs = 0): void {
    if (this.isStopped) return;
    const now = performance.now();
    this.dueAt = Math.min(this.dueAt, now + inMs);
    if (this.isRunning) return;
    clearTimeout(this.timer);
    const start = () => void collectFaults((faults) => afresh(() => this.round(faults)));
    this.timer = setTimeout(start, Math.max(0, this.dueAt - now)).unref();
  }

  report(error: unknown): void {
    if (isOwnFault(error)) this.fail(error, false);
  }

  stop(): void {
    this.isStopped = true;
    clearTimeout(this.timer);
    this.forget();
    if (jobs().get(this.spec.name) === this) jobs().delete(this.spec.name);
  }

  private async watch(work: Promise<unknown>): Promise<void> {
    const timer = setTimeout(() => {
      this.hung.add(work);
      this.fail(hanging(), true);
    }, this.spec.hangsAfterMs ?? HANGS_AFTER_MS).unref();
    await work.finally(() => {
      clearTimeout(timer);
      this.hung.delete(work);
    });
  }

  private async waitBriefly(work: Promise<void>, faults: Faults): Promise<void> {
    const isSlow = await new Promise<boolean>((resolve, reject) => {
      const timer = setTimeout(resolve, BRIEF_MS, true).unref();
      work.then(() => resolve(false), reject).finally(() => clearTimeout(timer));
    });
    if (!isSlow) return;
    this.watch(work)
      .then(() => throwFault(faults))
      .catch((error: unknown) => this.fail(error, false));
  }

  private async round(faults: Faults): Promise<void> {
    const { everyMs } = this.spec;
    this.isRunning = true;
    this.dueAt = Number.POSITIVE_INFINITY;
    let pauseMs: number | undefined;
    let isSkipped = false;
    let stored: Outcome | undefined;
    const round: Round = {
      nextIn: (ms) => {
        pauseMs = ms;
      },
      skip: (last) => {
        stored = last;
        isSkipped = true;
      },
      waitBriefly: (work) => this.waitBriefly(work, faults),
    };
    try {
      await this.watch(this.spec.run(round));
      throwFault(faults);
      const isUsed = (await this.spec.isUsed?.()) ?? true;
      if (this.hung.size === 0) this.endRound(isUsed, isSkipped, stored);
    } catch (error) {
      pauseMs ??= Math.min(everyMs, MAX_RETRY_MS);
      this.fail(error, false);
    }
    this.isRunning = false;
    this.runSoon(pauseMs ?? everyMs);
  }

  private endRound(isUsed: boolean, isSkipped: boolean, stored?: Outcome): void {
    const { state } = this;
    if (!isUsed) {
      state.health = 'unused';
      state.failures = 0;
    } else if (!isSkipped) this.succeed();
    else if (stored) this.follow(stored);
    else if (state.health === 'unused') state.health = 'waiting';
  }

  private follow({ at, error, isLasting }: Outcome): void {
    const { state } = this;
    if (!error) {
      this.succeed(at);
      return;
    }
    const isCounted = state.failures > 0 && state.lastError !== undefined && state.lastError.at >= at;
    if (!isCounted) this.fail(error, false, at);
    if (isLasting) state.health = 'failing';
  }

  private succeed(at = new Date()): void {
    const { state } = this;
    if (state.failures > 0) logger().info({ job: state.name }, 'a background job works again');
    state.health = 'ok';
    state.failures = 0;
    state.lastSuccessAt = at;
  }

  private fail(err: unknown, hangs: boolean, at = new Date()): void {
    const { state } = this;
    const error = publicError(err);
    if (state.failures === 0 || error.code !== state.lastError?.code)
      logger().error({ job: state.name, code: error.code, seen: error.seen }, 'a background job failed');
    state.failures++;
    state.lastError = { ...error, at };
    if (hangs || state.failures >= FAILING_FROM) state.health = 'failing';
    else if (state.health !== 'failing') state.health = 'retrying';
  }
}

const jobs = () => singleton('jobs', () => new Map<string, ScheduledJob>());

/** Repeats a job until shutdown. Its rounds never overlap. It replaces an earlier job of the same name. */
export function startJob(spec: JobSpec): Job {
  jobs().get(spec.name)?.stop();
  const job = new ScheduledJob(spec);
  jobs().set(spec.name, job);
  job.runSoon(spec.firstMs);
  return job;
}

/** Returns the state of every job, sorted by name. */
export function jobStates(): JobState[] {
  return [...jobs().values()].map(({ state }) => ({ ...state })).sort((a, b) => a.name.localeCompare(b.name));
}
