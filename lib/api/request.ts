import type { z } from 'zod';
import type { RoleName } from '@/lib/core/access/roles';
import type { Subject } from '@/lib/core/changes/subjects';
import type { Exemption } from '@/lib/identity/auth/exemption';
import type { Scope } from '@/lib/identity/auth/scope';
import type { SessionUser } from '@/lib/identity/auth/session';
import type { AuditAction } from '@/lib/platform/audit/sentences';
import type { Actor } from '@/lib/platform/audit/write';
import type { Once } from './idempotency';
import { Note, Version } from './schemas';

type ParamName<Path> = Path extends `${string}{${infer Name}}${infer Rest}` ? Name | ParamName<Rest> : never;
/** An object with the parameters of a path, which are strings unless the object says otherwise. */
type With<Path, T> = T & {
  [K in ParamName<Path> as K extends keyof T ? (string extends T[K] ? K : never) : K]: string;
};
type Awaitable<T> = T | Promise<T>;

/** Who asks. `role` is the one on the cluster that the request is about. */
export type Caller = Actor & Required<Pick<Actor, 'userId' | 'role' | 'access'>>;

export interface Context {
  user: SessionUser;
  /** Its body is unread only with `upload`. */
  http: Request;
  /** Aborted when the client disconnects, or its session or token ends. */
  signal: AbortSignal;
  /** Starts something at most once for the request's Idempotency-Key. */
  once: Once;
}

/** A change names the audit action under which its refusal is recorded. Its handler records its success. */
type Kind =
  | { method: 'GET'; exempt?: undefined; audit?: undefined }
  | { method: 'POST'; exempt: 'reads'; audit?: undefined }
  | { method: 'POST'; exempt?: Exemption; audit: AuditAction };

type Spec<I, S, R, V> = Kind & {
  role: RoleName;
  /** Where the role is needed. A request with a `path` takes the default from its path alone. */
  on?: Scope<I>;
  /** One flat object, which is the API's query or body. The parameters of `path` are added to it. */
  input?: S;
  /** The body is a file, which the handler streams from `http` and must limit. The input is in the query. */
  upload?: true;
  /** The media type of the file or stream that the handler returns as a `Response`. */
  download?: string;
  /** Reads the value that this save replaces, without secrets. Deck refuses the save if its version has changed. */
  replaces?(input: I, actor: Caller): Awaitable<V>;
  /** The change that it reviews, which the audit entry of a denial names. */
  reviews?: AuditAction;
  /** What it reads or changes, if that is not what `requests.ts` says about its file. */
  subjects?: Subject[];
  run(input: I, actor: Caller, context: Context): Awaitable<R>;
};

interface Route<Path extends string = string> {
  /** Below /api/v1, with parameters in braces. Without it, a request is closed to tokens. */
  path: Path;
  tag: string;
  summary: string;
  description?: string | undefined;
  /** It runs users' scripts, so a token needs the right that is chosen when it is created. */
  runsScripts?: true;
  /** It starts a run: it takes an Idempotency-Key and responds with 202. */
  starts?: true;
  /** The operation that it starts, for the audit entry of a refusal. */
  operation?: string;
  /** A second route, whose path gives a field that is optional in `input`. */
  also?: { id: string; path: string; summary: string };
}

type Input<Path, S extends z.ZodType> = With<Path, z.output<S>>;
type NoInput = z.ZodType<object, object>;

/** A request, as the code that performs it sees it. */
export type AnyRequest = Spec<Record<string, unknown>, z.ZodType, unknown, unknown> &
  Partial<Route> & {
    /** What tokens get, by default `{ done: true }`. Fields that it does not list are never sent. */
    output?: z.ZodType;
    /** Converts the handler's result for tokens. The console then gets the result itself. */
    forApi?(result: unknown, input: Record<string, unknown>, actor: Caller): unknown;
  };

/** A request with the types of what the console sends, gets and replaces. */
export type Defined<I, R, V> = AnyRequest & { types?: { input: I; result: R; replaced: V } };

/** Defines a request for the console and, if it has a `path`, for the API. List it in `requests.ts`. */
export function request<P extends string, R, O extends z.ZodType, S extends z.ZodType = NoInput, V = never>(
  spec: Spec<Input<P, S>, S, R, V> &
    Route<P> & { output: O; forApi(result: R, input: Input<P, S>, actor: Caller): Awaitable<z.input<O>> },
): Defined<With<P, z.input<S>>, R, V>;
export function request<P extends string, O extends z.ZodType, S extends z.ZodType = NoInput, V = never>(
  spec: Spec<Input<P, S>, S, z.input<O>, V> & Route<P> & { output: O; forApi?: undefined },
): Defined<With<P, z.input<S>>, z.output<O>, V>;
export function request<P extends string, S extends z.ZodType = NoInput, V = never>(
  spec: Spec<Input<P, S>, S, unknown, V> & Route<P> & { output?: undefined },
): Defined<With<P, z.input<S>>, unknown, V>;
export function request<R, S extends z.ZodType = NoInput, V = never>(
  spec: Spec<z.output<S>, S, R, V> & { path?: undefined },
): Defined<z.input<S>, R, V>;
export function request(spec: object): object {
  return spec;
}

/** Returns the names of the parameters in a path. */
export const paramsIn = (path = ''): string[] =>
  [...path.matchAll(/\{(\w+)\}/g)].map(([, name = '']) => name);

/** Returns the fields that the API takes only from a path. */
export const pathFields = ({ path, also }: AnyRequest): string[] => [
  ...new Set([...paramsIn(path), ...paramsIn(also?.path)]),
];

export const takesQuery = ({ method, upload }: AnyRequest): boolean => method === 'GET' || upload === true;

/** Returns the fields that a request takes besides its input: every change a note, and every save a version. */
export const extrasOf = ({
  audit,
  replaces,
}: AnyRequest): { note?: typeof Note; version?: typeof Version } => ({
  ...(audit && { note: Note }),
  ...(replaces && { version: Version }),
});
