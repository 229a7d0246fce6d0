import 'server-only';
import { z } from 'zod';
import { notVisible } from '@/lib/core/access';
import { readJson } from '@/lib/core/http/body';
import { toResponse } from '@/lib/core/http/http';
import { actorOf, requireUser } from '@/lib/identity/auth/session';
import { queryOf } from './parse';
import { type Arrival, forConsole, perform } from './perform';
import { type AnyRequest, paramsIn, pathFields } from './request';
import { requestNamed } from './requests';

const Param = z.union([z.string().min(1).max(300), z.int().transform(String)]);

/** Returns the fields that stand for the API's path. */
function paramsOf(request: AnyRequest, fields: Record<string, unknown>): Record<string, string> {
  const needed = paramsIn(request.path);
  const names = pathFields(request).filter(
    (name) => needed.includes(name) || (fields[name] ?? null) !== null,
  );
  return z.object(Object.fromEntries(names.map((name) => [name, Param]))).parse(fields);
}

/** Performs a request for the signed-in user, if `admits` allows it on this way in. server/front.mjs has checked the origin. */
export async function performInConsole(
  name: string,
  admits: (request: AnyRequest) => boolean,
  { fields, ...arrival }: Pick<Arrival, 'http' | 'source'> & { fields(request: AnyRequest): Promise<object> },
): Promise<{ request: AnyRequest; result: unknown; saved?: unknown }> {
  const user = await requireUser('viewer');
  const request = requestNamed(name);
  if (!request || !admits(request)) throw notVisible();
  const given = { ...(await fields(request)) };
  const { result, saved } = await perform(request, {
    ...arrival,
    user,
    actor: await actorOf(user),
    params: paramsOf(request, given),
    fields: given,
    parse: (schema) => schema.parse(given) as Record<string, unknown>,
  });
  return { request, saved, result: result instanceof Response ? result : forConsole(request, result) };
}

/** Handles /api/NAME, which the console uses for reads, files and streams. Never throws. */
export async function handleConsole(
  http: Request,
  { params }: { params: Promise<{ name: string }> },
): Promise<Response> {
  const url = new URL(http.url);
  const method = http.method === 'HEAD' ? 'GET' : http.method;
  const response = await performInConsole((await params).name, (request) => request.method === method, {
    http,
    source: `${method} ${url.pathname}`,
    fields: async ({ upload }) => (method === 'GET' || upload ? queryOf(url) : readJson(http)),
  })
    .then(({ result }) => (result instanceof Response ? result : Response.json(result ?? null)))
    .catch(toResponse);
  // Responses are specific to one account and must not be cached.
  const isStream = response.headers.get('Cache-Control')?.includes('no-transform');
  response.headers.set('Cache-Control', isStream ? 'no-store, no-transform' : 'no-store');
  return response;
}
