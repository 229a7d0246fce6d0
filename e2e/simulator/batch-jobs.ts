import { randomUUID } from 'node:crypto';
import { cancellable } from './jobs.ts';

/** A job that runs in the background, as getRecentJobs lists it; times in ms since 1970. */
export interface BatchJob {
  id: string;
  rootId: string;
  user: string;
  description: string;
  ip: string;
  port: number;
  received: number;
  started?: number;
  ended?: number;
  error?: string;
  result?: unknown;
}

/** A scheduled job. Times are minutes of the day and dates are days since 1970. */
export interface ScheduledJob {
  id: string;
  user: string;
  description: string;
  minutes: number[];
  from: number;
  until: number;
  frequency: string;
  days: number[];
  submit(): void;
}

type About = Pick<BatchJob, 'id' | 'user' | 'description' | 'ip' | 'port'>;

const dayMs = 86_400_000;
const wallClock = () => Date.now() - new Date().getTimezoneOffset() * 60_000;

function isDue({ minutes, from, until, frequency, days }: ScheduledJob, at: number): boolean {
  const day = Math.floor(at / dayMs);
  const date = new Date(at);
  const wanted = { W: date.getUTCDay(), M: date.getUTCDate() }[frequency];
  if (day < from || day > until || (wanted !== undefined && !days.includes(wanted))) return false;
  return minutes.includes(Math.floor((at % dayMs) / 60_000));
}

/** Background and scheduled jobs of this process; the real server keeps them across restarts. */
export class BatchJobs {
  readonly recent: BatchJob[] = [];
  readonly scheduled: ScheduledJob[] = [];
  private readonly cancels = new Map<string, () => void>();
  private minute = 0;

  /** Returns the id, with a numeric suffix if it is already taken. */
  private free(id: string, taken: { id: string }[]): string {
    for (let n = 0, name = id; ; name = `${id}${String(n++).padStart(3, '0')}`)
      if (!taken.some((job) => job.id === name)) return name;
  }

  /** Runs `work` in the background; returns the job's id. */
  submit(about: About, work: (signal: AbortSignal) => Promise<unknown>): string {
    const now = Date.now();
    const job: BatchJob = {
      ...about,
      id: this.free(about.id, this.recent),
      rootId: randomUUID(),
      received: now,
      started: now,
    };
    this.recent.push(job);
    const stop = new AbortController();
    this.cancels.set(job.id, () => stop.abort());
    cancellable(work, stop)
      .then((result) => {
        job.result = result;
      })
      .catch((error: Error) => {
        job.error = error.message;
      })
      .finally(() => {
        job.ended = Date.now();
        this.cancels.delete(job.id);
      });
    return job.id;
  }

  /** An unknown job is not an error: since 2.00.7, DolphinDB only logs it. */
  cancel(id: string): void {
    this.cancels.get(id)?.();
  }

  schedule(job: ScheduledJob): string {
    if (this.scheduled.length === 0) setInterval(() => this.tick(), 1000).unref();
    const id = this.free(job.id, this.scheduled);
    this.scheduled.push({ ...job, id });
    return id;
  }

  private tick(): void {
    const at = wallClock();
    const minute = Math.floor(at / 60_000);
    if (minute === this.minute) return;
    this.minute = minute;
    for (const job of this.scheduled) if (isDue(job, at)) job.submit();
  }
}
