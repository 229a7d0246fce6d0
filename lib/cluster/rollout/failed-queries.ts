import { asCannotTell } from '@/lib/core/errors/errors';
import { type CannotTell, type CheckName, cannotTellOf } from '@/lib/core/findings/cannot-tell';

export interface Unanswered {
  /** The errors of the queries that failed. */
  unanswered?: string;
  /** Those of them that mean "cannot tell". */
  cannotTell?: CannotTell[];
}

/** Collects why a review's queries failed, for the findings about what is unknown. */
export class FailedQueries {
  private readonly lines = new Set<string>();
  private readonly untold = new Map<string | undefined, CannotTell>();

  /** For `catch`. */
  readonly note = (error: unknown): undefined => {
    const { because, seen = '' } = asCannotTell(error);
    this.lines.add(because.en.includes(seen) ? because.en : `${because.en} ${seen.slice(0, 300)}`);
    const untold = cannotTellOf(error);
    if (untold) this.untold.set(untold.call, untold);
    return undefined;
  };

  facts(): Unanswered {
    return {
      ...(this.lines.size > 0 && { unanswered: [...this.lines].slice(0, 10).join('\n') }),
      ...(this.untold.size > 0 && { cannotTell: [...this.untold.values()] }),
    };
  }
}

/** Returns those of these checks that could not tell. */
export const checksThatCannotTell = (
  { cannotTell = [] }: Unanswered,
  checks: CheckName[],
): (CannotTell & { check: CheckName })[] =>
  cannotTell.flatMap(({ check, ...untold }) => (check && checks.includes(check) ? { ...untold, check } : []));
