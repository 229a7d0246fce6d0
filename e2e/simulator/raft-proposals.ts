import { ServerError } from './errors.ts';
import type { GroupState } from './group.ts';

const TIMEOUT_MS = 6000;

export interface Proposal {
  change(state: GroupState): void;
  resolve(): void;
  reject(error: Error): void;
}

/** A leader's queue of proposed changes. One waits for its majority and the others wait behind it. */
export class Proposals {
  private readonly queue: Proposal[] = [];
  private pending: (Proposal & { index: number; timer: NodeJS.Timeout }) | undefined;

  add(proposal: Proposal): void {
    this.queue.push(proposal);
  }

  /** Takes the next one unless another still waits for its majority. */
  take(): Proposal | undefined {
    return this.pending ? undefined : this.queue.shift();
  }

  /** Starts waiting for a majority to store the proposal's entry. */
  await(proposal: Proposal, index: number): void {
    const timer = setTimeout(
      () => this.failAll(new ServerError('<UnknownLeader>No majority of controllers answered.')),
      TIMEOUT_MS,
    );
    this.pending = { ...proposal, index, timer };
  }

  /** Called when a majority has stored the entry. */
  settle(index: number): void {
    if (this.pending?.index !== index) return;
    clearTimeout(this.pending.timer);
    this.pending.resolve();
    this.pending = undefined;
  }

  failAll(error: Error): void {
    if (this.pending) clearTimeout(this.pending.timer);
    for (const proposal of [this.pending, ...this.queue.splice(0)]) proposal?.reject(error);
    this.pending = undefined;
  }
}
