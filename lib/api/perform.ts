import 'server-only';
import { z } from 'zod';
import type { Change } from '@/lib/core/changes/subjects';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { requireUnlocked } from '@/lib/identity/auth/exemption';
import { authorize, requireAnywhere } from '@/lib/identity/auth/scope';
import type { SessionUser } from '@/lib/identity/auth/session';
import { whileSignedIn } from '@/lib/identity/auth/streams';
import { requireScriptRight } from '@/lib/identity/auth/token-limits';
import type { Actor } from '@/lib/platform/audit/write';
import { announce } from '@/lib/platform/db/changes/announce';
import { requireCluster } from './existing-cluster';
import type { Once } from './idempotency';
import { auditRefusal } from './refusals';
import { type AnyRequest, type Caller, extrasOf } from './request';
import { Done } from './schemas';
import { saveIfCurrent } from './versions';

type Fields = Record<string, unknown>;

/** A request as it has arrived from the console or the API. */
export interface Arrival {
  user: SessionUser;
  actor: Actor;
  http: Request;
  /** The route or page, for the audit entry of a denial. */
  source: string | undefined;
  /** The values of the path's parameters. */
  params: Record<string, string>;
  /** Replaces names in some of `params` with ids. */
  idsOf?(params: Record<string, string>, clusterId?: string): Promise<Record<string, string>>;
  /** The query or body. */
  fields: Fields;
  parse(schema: z.ZodType, fields: Fields, params: Record<string, string>): Fields | Promise<Fields>;
  once?: Once;
}

interface Performed {
  result: unknown;
  input: Fields;
  actor: Caller;
  /** What a save has left in the place of the value that it replaced. */
  saved?: unknown;
  changes: Change[];
}

const Nothing = z.object({});

/**
 * Applies the rules that every request has, and runs its handler: the role, the lock on direct changes, the input, the
 * version of a save, and the audit entry of a refusal. The caller has been authenticated.
 */
export async function perform(request: AnyRequest, arrival: Arrival): Promise<Performed> {
  const { user, http, fields, idsOf = async (params) => params, once = (_, start) => start() } = arrival;
  const { access } = user;
  const signedIn = whileSignedIn(user);
  const actor: Caller = { ...arrival.actor, userId: user.id, role: user.role, access, outcomes: new Set() };
  const params = { ...arrival.params };
  // With the role known from the path, a user who lacks it learns nothing from names or from the input's errors.
  const isByPath = request.path !== undefined && typeof request.on !== 'function';
  let isAdmitted = false;
  const admit = async (named: Fields): Promise<void> => {
    actor.role = await authorize(access, request.role, named, request.on);
    if (request.runsScripts) await requireScriptRight(actor);
    isAdmitted = true;
  };
  const checkLock = async (named: Fields): Promise<void> => {
    if (request.method === 'POST') await requireUnlocked(named, request, access);
  };
  try {
    const { note, version } = z.object(extrasOf(request)).parse(fields) as Record<string, string | undefined>;
    if (note) actor.note = note;
    if (params.clusterId) Object.assign(params, await idsOf({ clusterId: params.clusterId }));
    if (isByPath) await admit(params);
    else requireAnywhere(access, request.role);
    Object.assign(params, await idsOf(params, params.clusterId));
    // A repeated start gets its first result even if the cluster is gone.
    if (isByPath && params.clusterId && !request.starts) await requireCluster(params.clusterId);
    if (isByPath) await checkLock(params);
    const input = { ...params, ...(await arrival.parse(request.input ?? Nothing, fields, params)) };
    if (!isByPath) {
      await admit(input);
      await checkLock(input);
    }
    const run = async (): Promise<unknown> =>
      request.run(input, actor, {
        user: { ...user, role: actor.role },
        http,
        once,
        // Created lazily, because a combined signal stays in memory as long as its longest-lived source.
        get signal() {
          return AbortSignal.any([http.signal, signedIn]);
        },
      });
    const outcome = request.replaces
      ? await saveIfCurrent(request, { input, actor, version }, run)
      : { result: await run() };
    const clusters = typeof input.clusterId === 'string' ? [input.clusterId] : undefined;
    const changed = (request.audit && request.subjects) || [];
    announce(changed, clusters);
    const changes = changed.map((subject) => ({ subject, clusters, at: Date.now() }));
    return { ...outcome, input, actor, changes };
  } catch (error) {
    if (request.method === 'POST')
      await auditRefusal(error, {
        request,
        actor,
        source: arrival.source,
        isAdmitted,
        fields: { ...fields, ...params },
      });
    throw error;
  }
}

/** Returns a result in the documented form of its route. */
export function documented({ path, output }: AnyRequest, result: unknown): unknown {
  const checked = output ? output.safeParse(result) : Done.safeParse({ done: true });
  if (checked.success) return checked.data;
  // Not a ZodError, which would blame the client's input.
  throw new Error(`the response of ${path} does not match its schema: ${z.prettifyError(checked.error)}`);
}

/** Returns what the console gets of a result. Unless the request has a view for tokens, it is what they get. */
export function forConsole(request: AnyRequest, result: unknown): unknown {
  const whole = withRemedies(result);
  return request.path && !request.forApi ? documented(request, whole) : whole;
}
