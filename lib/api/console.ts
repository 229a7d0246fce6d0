import 'server-only';
import { z } from 'zod';
import { notVisible } from '@/lib/core/access/access';
import { BUILD, BUILD_KEY } from '@/lib/core/browser/build';
import { AppError } from '@/lib/core/errors/errors';
import { readJson } from '@/lib/core/http/body';
import { toResponse } from '@/lib/core/http/http';
import { updated } from '@/lib/core/http/updated';
import { requireAnywhere } from '@/lib/identity/auth/scope';
import { actorOf, requireUser } from '@/lib/identity/auth/session';
import { queryOf } from './parse';
import { forConsole, perform } from './perform';
import { type AnyRequest, paramsIn, pathFields, takesQuery } from './request';
import { requestNamed } from './requests';
import { forBrowser } from './subjects';

const Param = z.union([z.string().min(1).max(300), z.int().transform(String)]);

/** Returns the fields that stand for the API's path. */
function paramsOf(request: AnyRequest, fields: Record<string, unknown>): Record<string, string> {
  const needed = paramsIn(request.path);
  const names = pathFields(request).filter(
    (name) => needed.includes(name) || (fields[name] ?? null) !== null,
  );
  return z.object(Object.fromEntries(names.map((name) => [name, Param]))).parse(fields);
}

/** A tab of another build may mean something else by the same request. */
function requireSameBuild(build: string | null): void {
  if (build === null || build === BUILD) return;
  throw new AppError(updated.code, { ...updated.text, remedy: updated.remedy });
}

/** Performs a request for the signed-in user. server/front.mjs has checked the origin. */
async function respond(http: Request, name: string): Promise<Response> {
  const url = new URL(http.url);
  requireSameBuild(http.headers.get(BUILD_KEY) ?? url.searchParams.get(BUILD_KEY));
  url.searchParams.delete(BUILD_KEY);
  const user = await requireUser('viewer');
  const method = http.method === 'HEAD' ? 'GET' : http.method;
  const request = requestNamed(name);
  if (request?.method !== method) throw notVisible();
  const given = takesQuery(request) ? queryOf(url) : { ...(await readJson(http)) };
  // A form checks its input against the request's own schema, before it sends it.
  if (!takesQuery(request) && url.searchParams.has('check')) {
    requireAnywhere(user.access, request.role);
    request.input?.parse(given);
    return Response.json(null);
  }
  const { result, saved, changes } = await perform(request, {
    http,
    source: `${method} ${url.pathname}`,
    user,
    actor: await actorOf(user),
    params: paramsOf(request, given),
    fields: given,
    parse: (schema) => schema.parse(given) as Record<string, unknown>,
  });
  if (result instanceof Response) return result;
  const data = forConsole(request, result) ?? null;
  return Response.json(request.replaces ? { data, saved } : data, {
    headers: request.audit && { 'Deck-Changes': JSON.stringify(forBrowser(changes, user.access)) },
  });
}

/** Handles /api/NAME, through which the console makes every request. Never throws. */
export async function handleConsole(
  http: Request,
  { params }: { params: Promise<{ name: string }> },
): Promise<Response> {
  const response = await respond(http, (await params).name).catch((error) =>
    toResponse(error, { saved: error?.saved }),
  );
  // Responses are specific to one account and must not be cached.
  const isStream = response.headers.get('Cache-Control')?.includes('no-transform');
  response.headers.set('Cache-Control', isStream ? 'no-store, no-transform' : 'no-store');
  return response;
}
