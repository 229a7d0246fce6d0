import { revalidatePath } from 'next/cache';
import type { Actor } from '@/lib/audit/write';

/** Gives the work of a server action that has a verb done in the name of who asks; the page at `shownAt` is then made anew. */
export function asChange<I, T>(verb: (input: I, actor: Actor) => Promise<T>, shownAt?: string) {
  return async (input: I, { actor }: { actor: Actor }): Promise<T> => {
    const result = await verb(input, actor);
    if (shownAt) revalidatePath(shownAt);
    return result;
  };
}
