import 'server-only';
import { unstable_rethrow } from 'next/navigation';
import type { z } from 'zod';
import type { Actor } from '@/lib/audit/write';
import { type PublicError, publicError } from '@/lib/http';
import type { RoleName } from '@/lib/roles';
import { authorize, type Scope } from './scope';
import { actorOf, requireUser, type SessionUser } from './session';

export type ActionResult<T> = { ok: true; data: T } | { ok: false; error: PublicError };

/** Creates a server action that parses the input, checks the user's role in the scope `on`, and turns anything thrown into a public error. */
export function defineAction<S extends z.ZodType, T>(
  needed: RoleName,
  schema: S,
  run: (input: z.output<S>, context: { user: SessionUser; actor: Actor }) => Promise<T>,
  { on }: { on?: Scope<z.output<S>> } = {},
): (input: z.input<S>) => Promise<ActionResult<T>> {
  return async (input) => {
    try {
      const caller = await requireUser(needed);
      const parsed = schema.parse(input);
      const user = { ...caller, role: await authorize(caller.access, needed, parsed, on) };
      const data = await run(parsed, { user, actor: await actorOf(user) });
      return { ok: true, data };
    } catch (error) {
      unstable_rethrow(error);
      return { ok: false, error: publicError(error) };
    }
  };
}
