import 'server-only';
import { headers } from 'next/headers';
import { unstable_rethrow } from 'next/navigation';
import type { z } from 'zod';
import type { ActionResult } from '@/lib/core/http/action-result';
import { publicError } from '@/lib/core/http/http';
import { withRemedies } from '@/lib/core/remedies/remedies';
import type { RoleName } from '@/lib/core/roles';
import type { Actor } from '@/lib/platform/audit/write';
import { auditIfDenied } from './denials';
import { type HandlerOptions, requireUnlocked } from './exemption';
import { authorize, requireAnywhere } from './scope';
import { actorOf, requireUser, type SessionUser } from './session';

/** An action has no name at run time, but it is posted to the page that shows it. */
const currentPage = async () => URL.parse((await headers()).get('referer') ?? '')?.pathname;

/**
 * Creates a server action. It parses the input, checks the user's role in the scope `on` and, unless it is `exempt`,
 * the lock on direct changes. It audits a denial, and turns anything thrown into a public error.
 */
export function defineAction<S extends z.ZodType, T>(
  needed: RoleName,
  schema: S,
  run: (input: z.output<S>, context: { user: SessionUser; actor: Actor }) => Promise<T>,
  options: HandlerOptions<z.output<S>> = {},
): (input: z.input<S>) => Promise<ActionResult<T>> {
  return async (input) => {
    let caller: SessionUser | undefined;
    try {
      caller = await requireUser('viewer');
      requireAnywhere(caller.access, needed);
      const parsed = schema.parse(input);
      const user = { ...caller, role: await authorize(caller.access, needed, parsed, options.on) };
      await requireUnlocked(parsed, options, user.access);
      const data = await run(parsed, { user, actor: await actorOf(user) });
      return { ok: true, data: withRemedies(data) };
    } catch (error) {
      unstable_rethrow(error);
      if (caller)
        await auditIfDenied(error, {
          actor: await actorOf(caller),
          request: await currentPage(),
          input,
          exempt: options.exempt,
        });
      return { ok: false, error: withRemedies(publicError(error)) };
    }
  };
}
