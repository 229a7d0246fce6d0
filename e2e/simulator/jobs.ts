import { randomUUID } from 'node:crypto';
import { ServerError } from './errors.ts';

/** One running request of a session, as getConsoleJobs lists it. */
export interface Job {
  id: string;
  sid: string;
  user: string;
  remoteIp: string;
  remotePort: number;
  description: string;
  received: number;
  /** Whether it has read a stored table. */
  isQuery?: boolean;
  cancel(): void;
}

const KEPT = 1000;

/** Runs `work` until it finishes or is cancelled. Cancelling rejects the promise at once and signals the work. */
export function cancellable<A>(work: (signal: AbortSignal) => Promise<A>, stop: AbortController): Promise<A> {
  return new Promise((resolve, reject) => {
    stop.signal.onabort = () => reject(new ServerError('The task was cancelled.'));
    work(stop.signal).then(resolve, reject);
  });
}

/** The requests currently running on this node. */
export class Jobs {
  private readonly all = new Map<string, Job>();

  /** The most recent queries, oldest first. */
  readonly completed: (Job & { ended: number; error: string })[] = [];

  list = (): Job[] => [...this.all.values()];

  cancel(id: string): void {
    this.all.get(id)?.cancel();
  }

  /** Runs `work` as a job; a cancelled one rejects at once. */
  async run<A>(
    about: Omit<Job, 'id' | 'received' | 'cancel'>,
    work: (signal: AbortSignal) => Promise<A>,
  ): Promise<A> {
    const stop = new AbortController();
    const job = { ...about, id: randomUUID(), received: Date.now(), cancel: () => stop.abort(), error: '' };
    this.all.set(job.id, job);
    try {
      return await cancellable(work, stop);
    } catch (error) {
      job.error = (error as Error).message;
      throw error;
    } finally {
      this.all.delete(job.id);
      if (job.isQuery && this.completed.push({ ...job, ended: Date.now() }) > KEPT) this.completed.shift();
    }
  }
}
