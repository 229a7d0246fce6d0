import 'server-only';
import { unescape as decoded } from 'node:querystring';
import { type Access, notVisible } from '@/lib/core/access/access';
import { AppError } from '@/lib/core/errors/errors';
import { readJson } from '@/lib/core/http/body';
import { toResponse } from '@/lib/core/http/http';
import { forScripts } from '@/lib/core/remedies/for-scripts';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { readerOf } from '@/lib/identity/auth/streams';
import { authenticate } from '@/lib/identity/tokens/authenticate';
import { onceFor } from './idempotency';
import type { NameScope } from './names/catalogs';
import { catalogOf, withIds } from './names/resolve';
import { openApiDocument } from './openapi';
import { queryOf, requireKnown } from './parse';
import { type Arrival, documented, perform } from './perform';
import { extrasOf, pathFields, takesQuery } from './request';
import { type ApiRoute, apiRoutes } from './requests';

const ID = /^[\w.-]{1,100}$/;
/** Where the API differs from the console's routes: a client decides by the status whether to retry. */
const statuses: Record<string, number> = {
  'NAME-AMBIGUOUS': 400,
  'API-METHOD': 405,
  'ACCESS-TOKEN-LIMIT': 403,
  'CHANGE-SELF-APPROVAL': 403,
  'CHANGE-SELF-OVERRIDE': 403,
  'CHANGE-APPROVER-DEPENDENT': 403,
  'CHANGE-OVERRIDE-FORBIDDEN': 403,
  'CHANGE-NOT-REQUESTER': 403,
  'CHANGE-FROZEN': 409,
  'CHANGE-LOCKED': 409,
  'CHANGE-NOT-OPEN': 409,
  'CHANGE-PLAN-CHANGED': 409,
  'CHANGE-REQUESTED': 409,
  'CONFIG-CONFLICT': 409,
  'SAVE-OUTDATED': 409,
  'DATABASE-BUSY': 503,
  'DECK-DISK-FULL': 503,
  'STATUS-UNKNOWN': 503,
};

/** Returns a path parameter, or undefined if it is not valid. Ids never need escaping, but names may. */
function paramOf(name: string, part: string): string | undefined {
  const text = catalogOf(name) ? decoded(part) : part;
  return (catalogOf(name) ? /^\P{C}{1,300}$/u : ID).test(text) ? text : undefined;
}

/** Returns the parameters of a path, or undefined if it does not match. */
function paramsOf(template: string, parts: string[]): Record<string, string> | undefined {
  const wanted = template.split('/');
  const fits = (part: string, at: number) => part.startsWith('{') || part === parts[at];
  if (wanted.length !== parts.length || !wanted.every(fits)) return undefined;
  const params = wanted.flatMap((part, at) =>
    part.startsWith('{') ? [[part.slice(1, -1), paramOf(part.slice(1, -1), parts[at] ?? '')]] : [],
  );
  return params.every(([, value]) => value) ? Object.fromEntries(params) : undefined;
}

/** Replaces the names in a path with ids. Throws NOT-FOUND, so that a handler never gets text that no id could be. */
async function idsOf(params: Record<string, string>, scope: NameScope): Promise<Record<string, string>> {
  const ids = await withIds(params, scope);
  if (Object.values(ids).every((id) => ID.test(id))) return ids;
  throw notVisible();
}

function findRoute(method: string, path: string, headers: Headers) {
  const parts = path.split('/');
  const matches = apiRoutes.flatMap((route) => {
    const params = paramsOf(route.path, parts);
    return params ? [{ route, params }] : [];
  });
  // /hosts/check wins over /hosts/{hostId}, whatever their order in the list.
  const [match] = matches
    .filter(({ route }) => route.method === method)
    .sort((a, b) => Object.keys(a.params).length - Object.keys(b.params).length);
  if (match) return match;
  const allowed = [...new Set(matches.map(({ route }) => route.method))].join(', ');
  if (allowed === '')
    throw new AppError('NOT-FOUND', {
      en: 'The API has no such route.',
      zh: 'API 没有该路径。',
      remedy: { en: 'See /api/v1/openapi.json for all routes.', zh: '全部路径见 /api/v1/openapi.json。' },
    });
  headers.set('Allow', allowed);
  throw new AppError('API-METHOD', {
    en: `This route only accepts ${allowed}.`,
    zh: `该路径仅接受 ${allowed}。`,
  });
}

/** Parses a route's input, rejects the fields that it does not have, and replaces names with ids. */
function parserFor(route: ApiRoute, access: Access): Arrival['parse'] {
  const inPath = pathFields(route);
  const without = (fields: object, names: string[]) =>
    Object.fromEntries(Object.entries(fields).filter(([name]) => !names.includes(name)));
  return (schema, fields, params) => {
    const parsed = schema.parse({ ...without(fields, inPath), ...params }) as Record<string, unknown>;
    requireKnown(without(fields, Object.keys(extrasOf(route))), without(parsed, inPath));
    // A start looks up its names itself, because a retry must get its first result even if they have changed.
    return route.starts ? parsed : withIds(parsed, { access, clusterId: params.clusterId });
  };
}

async function dispatch(request: Request, headers: Headers): Promise<Response> {
  const url = new URL(request.url);
  const path = url.pathname.slice('/api/v1'.length);
  const method = request.method === 'HEAD' ? 'GET' : request.method;
  if (method === 'GET' && path === '/openapi.json') return Response.json(openApiDocument());
  // Session cookies do not count here, so no other site can make a browser call the API.
  const secret = /^Bearer +(\S+)$/i.exec(request.headers.get('authorization') ?? '')?.[1] ?? '';
  const address = request.headers.get('x-forwarded-for')?.split(',').at(-1)?.trim();
  const { nearExpiry, ...caller } = await authenticate(secret, address);
  if (nearExpiry) headers.set('Token-Expires', nearExpiry.toISOString());
  const { route, params } = findRoute(method, path, headers);
  if (!takesQuery(route)) requireKnown(queryOf(url), {});
  const { userId: id, userName: name, token, access } = caller;
  const { result, input, actor } = await perform(route, {
    user: { ...readerOf(id, token.id), name, role: access.deck ?? 'viewer', access },
    actor: { ...caller, ...(address && { address }) },
    http: request,
    source: `${method} ${url.pathname}`,
    params,
    idsOf: (named, clusterId) => idsOf(named, { access, clusterId }),
    fields: takesQuery(route) ? queryOf(url) : { ...(await readJson(request)) },
    parse: parserFor(route, access),
    once: onceFor({
      key: request.headers.get('idempotency-key'),
      path,
      tokenId: token.id,
      secret,
      onReplay: () => headers.set('Idempotency-Replayed', 'true'),
    }),
  });
  if (result instanceof Response) return result;
  const view = route.forApi ? await route.forApi(result, input, actor) : result;
  return Response.json(documented(route, forScripts(withRemedies(view))), {
    status: route.starts ? 202 : 200,
  });
}

async function errorResponse(thrown: unknown): Promise<Response> {
  const response = toResponse(thrown);
  const error = forScripts((await response.json()).error);
  return Response.json({ error }, { status: statuses[error.code] ?? response.status });
}

/** Handles a request to /api/v1: checks the token and its role, parses the input and converts errors. Never throws. */
export async function handleApi(request: Request): Promise<Response> {
  const headers = new Headers({ 'Cache-Control': 'no-store' });
  const response = await dispatch(request, headers).catch(errorResponse);
  // A proxy that compresses a stream holds its events back.
  if (response.headers.get('Cache-Control')?.includes('no-transform'))
    headers.append('Cache-Control', 'no-transform');
  if (response.status === 401) headers.set('WWW-Authenticate', 'Bearer');
  for (const [name, value] of headers) response.headers.set(name, value);
  return response;
}
