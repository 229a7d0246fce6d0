import type { Problem } from '@/lib/api/schemas';
import type { AppError } from '@/lib/core/errors/errors';
import { forScripts } from '@/lib/core/remedies/for-scripts';
import { defaultRemedy } from '@/lib/core/remedies/remedies';

/** Scripts depend on these, so none may change. */
export const EXIT = { ok: 0, problem: 1, usage: 2, rejected: 3, unfinished: 4, noAccess: 5 } as const;

/** Ends a command with an error in the API's shape. */
export class Failure extends Error {
  override name = 'Failure';
  constructor(
    readonly problem: Problem,
    readonly exitCode: number,
    /** The same request may succeed a moment later. */
    readonly transient = false,
    /** What people read, where it differs from what --json gives. */
    readonly shown: Problem = problem,
  ) {
    super(problem.text.en);
  }
}

/** Wraps an error that the command raises itself. */
export const failure = ({ code, text, detail }: AppError, exitCode: number, transient = false): Failure =>
  new Failure(
    forScripts({ code, text, remedy: detail.remedy ?? defaultRemedy(code), seen: detail.seen }),
    exitCode,
    transient,
  );
