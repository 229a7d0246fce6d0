import { asCannotTell, isAppError } from '@/lib/core/errors/errors';
import type { ActionContext } from '@/lib/runs/action';
import type { Difference } from './difference';

/** Collects what hosts and nodes did not answer, with the reasons. */
export class Unknowns {
  readonly reasons: Difference[] = [];

  constructor(private readonly ctx: Pick<ActionContext, 'signal'>) {}

  note(subject: string, detail: string): undefined {
    // A read is repeated if its batch fails.
    if (!this.reasons.some((each) => each.subject === subject && each.detail === detail))
      this.reasons.push({ subject, detail });
    return undefined;
  }

  /** Returns undefined if the work fails. */
  attempt<T>(subject: string, work: Promise<T>): Promise<T | undefined> {
    return work.catch((error: unknown) => {
      this.ctx.signal.throwIfAborted();
      if (!isAppError(error)) throw error;
      const { because, seen = '' } = asCannotTell(error);
      return this.note(subject, `${because.en} ${seen.slice(-300)}`.replaceAll(/\s+/g, ' ').trim());
    });
  }
}
