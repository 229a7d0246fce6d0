import { revalidatePath } from 'next/cache';
import type { Actor } from '@/lib/platform/audit/write';

/** Wraps `verb` as a server action's handler: runs it as the caller, then revalidates the page at `shownAt`. */
export function asChange<I, T>(verb: (input: I, actor: Actor) => Promise<T>, shownAt?: string) {
  return async (input: I, { actor }: { actor: Actor }): Promise<T> => {
    const result = await verb(input, actor);
    if (shownAt) revalidatePath(shownAt);
    return result;
  };
}
