import { type CannotTell, cannotTellOf } from '@/lib/core/findings/cannot-tell';

/** For `catch`: turns to other evidence if a reply says nothing. A fault or a timeout is thrown on. */
export const ifUntold =
  <T>(otherwise: (untold: CannotTell) => T) =>
  (error: unknown): T => {
    const untold = cannotTellOf(error);
    if (!untold) throw error;
    return otherwise(untold);
  };
