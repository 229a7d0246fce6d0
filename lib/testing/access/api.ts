import { z } from 'zod';
import type { RoleName } from '@/lib/core/roles';
import { handleApi } from '@/lib/entry/api/handle';
import { type ApiRoute, apiRoutes } from '@/lib/entry/api/requests';
import { accessOf } from '@/lib/identity/auth/grants';
import { createToken } from '@/lib/identity/tokens/tokens';
import { probing } from './probe';
import type { Answer } from './surface';

/** The three routes of every operation share their rules. */
export const nameOf = ({ method, path }: ApiRoute): string =>
  `API ${method} ${path.replace(/\/operations\/[\w-]+\//, '/operations/*/')}`;

/** Returns the routes of /api/v1 by the names that the rules use. */
export const apiSurface = (): Map<string, ApiRoute[]> =>
  new Map(
    apiRoutes.map((route) => [nameOf(route), apiRoutes.filter((each) => nameOf(each) === nameOf(route))]),
  );

/** Returns whether a route looks up its row first and checks the role afterwards, so that a probe would skip the check. */
export const checksItself = ({ on, path }: ApiRoute): boolean =>
  on === 'any' && path.includes('{') && !path.startsWith('/hosts/{hostId}/maintenance');

/** Creates a token for a user and returns its secret. */
export async function addToken(userId: string, role: RoleName, clusterIds: string[] | null): Promise<string> {
  const actor = { userId, userName: 'test', role, access: await accessOf(userId) };
  return (
    await createToken({ name: `${role} ${clusterIds}`.slice(0, 60), role, clusterIds, days: 90 }, actor)
  ).secret;
}

const probe = {
  input: z.any(),
  output: z.any(),
  replaces: undefined,
  forApi: undefined,
  run: (_: unknown, actor: { role: string }) => ({ actsAs: actor.role }),
};

/** Calls a route of /api/v1 with the path parameters in `input`. */
export async function callApi(
  route: ApiRoute,
  token: string | undefined,
  input: Record<string, unknown>,
): Promise<Answer> {
  const real = {
    input: route.input,
    output: route.output,
    replaces: route.replaces,
    forApi: route.forApi,
    run: route.run,
  };
  if (probing.on && !checksItself(route)) Object.assign(route, probe);
  const path = route.path.replace(/\{(\w+)\}/g, (_, name: string) => String(input[name] ?? 1));
  const headers = new Headers(token ? { authorization: `Bearer ${token}` } : {});
  const answer = await handleApi(new Request(`http://deck/api/v1${path}`, { method: route.method, headers }));
  Object.assign(route, real);
  const text = await answer.text();
  return { text, code: answer.ok ? undefined : JSON.parse(text).error.code };
}
