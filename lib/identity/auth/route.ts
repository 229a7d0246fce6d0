import 'server-only';
import type { z } from 'zod';
import { readJson } from '@/lib/core/http/body';
import { toResponse } from '@/lib/core/http/http';
import { withRemedies } from '@/lib/core/remedies/remedies';
import type { RoleName } from '@/lib/core/roles';
import type { Actor } from '@/lib/platform/audit/write';
import { auditIfDenied } from './denials';
import { type HandlerOptions, requireUnlocked } from './exemption';
import { authorize, requireAnywhere } from './scope';
import { actorOf, requireUser, type SessionUser } from './session';
import { whileSignedIn } from './streams';

interface RouteContext {
  request: Request;
  user: SessionUser;
  actor: Actor;
  /** Aborted when the client disconnects or the user is signed out. */
  signal: AbortSignal;
}

type Handler = (request: Request, context?: { params: Promise<object> }) => Promise<Response>;

/** A repeated parameter keeps all its values. */
function queryOf(request: Request): object {
  const { searchParams } = new URL(request.url);
  const entries = [...new Set(searchParams.keys())].map((name) => {
    const all = searchParams.getAll(name);
    return [name, all.length > 1 ? all : all[0]];
  });
  return Object.fromEntries(entries);
}

/** Responses are specific to one account and must not be cached. */
function unkept(response: Response): Response {
  const before = response.headers.get('Cache-Control');
  response.headers.set(
    'Cache-Control',
    before?.includes('no-transform') ? 'no-store, no-transform' : 'no-store',
  );
  return response;
}

/**
 * Creates a route handler. It parses query, JSON body and path parameters as one input (the path wins), checks the
 * user's role in the scope `on`, and turns anything thrown into a public error. The result of `answer` is sent as
 * JSON unless it is a Response. With `raw`, `answer` reads the body itself. server/front.mjs has already rejected
 * foreign origins. Any method but GET also checks the lock on direct changes unless it is `exempt`, and audits a denial.
 */
export function defineRoute<S extends z.ZodType>(
  needed: RoleName,
  schema: S,
  answer: (input: z.output<S>, context: RouteContext) => unknown,
  { raw = false, ...options }: HandlerOptions<z.output<S>> & { raw?: boolean } = {},
): Handler {
  const { on } = options;
  return async (request, context) => {
    const isRead = ['GET', 'HEAD'].includes(request.method);
    let caller: SessionUser | undefined;
    try {
      caller = await requireUser('viewer');
      requireAnywhere(caller.access, needed);
      const signedIn = whileSignedIn(caller);
      const params = await context?.params;
      const body = raw ? {} : await readJson(request);
      const input = schema.parse({ ...queryOf(request), ...body, ...params });
      // The cluster in the path counts even if the schema drops it.
      const named = on ? input : { ...(input as object), ...params };
      const user = { ...caller, role: await authorize(caller.access, needed, named as z.output<S>, on) };
      if (!isRead) await requireUnlocked(named as z.output<S>, options, user.access);
      const given = await answer(input, {
        request,
        user,
        actor: await actorOf(user),
        // Created lazily, because a combined signal stays in memory as long as its longest-lived source.
        get signal() {
          return AbortSignal.any([request.signal, signedIn]);
        },
      });
      return unkept(given instanceof Response ? given : Response.json(withRemedies(given)));
    } catch (error) {
      if (caller && !isRead)
        await auditIfDenied(error, {
          actor: await actorOf(caller),
          request: `${request.method} ${new URL(request.url).pathname}`,
          input: await context?.params,
          exempt: options.exempt,
        });
      return unkept(toResponse(error));
    }
  };
}
