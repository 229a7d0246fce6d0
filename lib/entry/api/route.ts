import type { z } from 'zod';
import type { RoleName } from '@/lib/core/roles';
import type { Exemption } from '@/lib/identity/auth/exemption';
import type { TokenActor } from '@/lib/identity/tokens/authenticate';
import type { Once } from './idempotency';
import { Done } from './schemas';

type Params<Path extends string> = Path extends `${string}{${infer Name}}${infer Rest}`
  ? Record<Name, string> & Params<Rest>
  : unknown;

export interface Call<P = Record<string, string>, Q = unknown, B = unknown> {
  params: P;
  query: Q;
  body: B;
  /** `role` is the token's role on the cluster that the path names. */
  actor: TokenActor & { role: RoleName };
  /** Starts something at most once for the request's Idempotency-Key. */
  once: Once;
  /** Its body is unread only in a route with `upload`. */
  request: Request;
}

interface Described {
  /** The operationId in the OpenAPI document. Generated clients depend on it. */
  id: string;
  method: 'GET' | 'POST';
  tag: string;
  summary: string;
  description?: string | undefined;
  /** Needed on the cluster of the path's `clusterId` or `runId`. Without either, it is needed Deck-wide. */
  role: RoleName;
  /**
   * - `any`: the role on any cluster is enough, and the handler filters by `actor.access`.
   * - `deck`: it is needed Deck-wide, even if the path names a cluster.
   */
  on?: 'any' | 'deck';
  /** Without it, a POST route is blocked while direct changes are locked. */
  exempt?: Exemption;
  /** The server actions that do the same in the console. */
  actions?: readonly `${string}Action`[];
  /** It starts a run: it takes an Idempotency-Key and responds with 202. */
  starts?: true;
  /** The body is a file, which the handler streams from `request` and must limit. Other input is in the query. */
  upload?: true;
  /** The media type of the file that the handler returns as a `Readable`, or of its own `Response`. */
  download?: string;
}

/** One route of /api/v1. The dispatcher and the OpenAPI document both read it, so they cannot disagree. */
export interface ApiRoute extends Described {
  /** Below /api/v1, with parameters in braces. */
  path: string;
  query?: z.ZodType;
  body?: z.ZodType;
  /** Fields that it does not list are never sent. */
  response: z.ZodType;
  handle(call: Call): unknown;
}

/** Declares a route, and checks its handler against its path and schemas. */
export function route<Path extends string, Q extends z.ZodType, B extends z.ZodType, R extends z.ZodType>(
  spec: Described & {
    path: Path;
    query?: Q;
    body?: B;
    response: R;
    handle(call: Call<Params<Path>, z.output<Q>, z.output<B>>): z.input<R> | Promise<z.input<R>>;
  },
): ApiRoute {
  return spec as unknown as ApiRoute;
}

/** Declares a POST route that has nothing to return. */
export function command<Path extends string, B extends z.ZodType>(
  spec: Omit<Described, 'method'> & {
    path: Path;
    body?: B;
    handle(call: Call<Params<Path>, unknown, z.output<B>>): unknown;
  },
): ApiRoute {
  return {
    ...spec,
    method: 'POST',
    response: Done,
    async handle(call) {
      await spec.handle(call as never);
      return { done: true };
    },
  };
}
