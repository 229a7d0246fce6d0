import { beforeAll } from 'vitest';
import { handleApi } from '@/lib/api/handle';
import type { RoleName } from '@/lib/core/access/roles';
import { db } from '@/lib/platform/db/client';
import { addToken } from './access/api';
import type { ClusterFixture } from './access/rules';
import { storeTarget } from './access/scene';
import { withDatabase } from './runs/with-database';

export let target: ClusterFixture;
export let cluster: string;
let admin: string;

export async function tokenOf(name: string, role: RoleName): Promise<string> {
  await db().user.create({ data: { id: name, name, username: name, email: name, role } });
  return addToken(name, role, null);
}

async function call(method: string, path: string, body: object | undefined, token: string) {
  const init = { method, headers: { authorization: `Bearer ${token}` }, body: JSON.stringify(body) };
  const response = await handleApi(new Request(`http://deck/api/v1${path}`, init));
  return { status: response.status, ...(await response.json()) };
}
export const get = (path: string, token = admin) => call('GET', path, undefined, token);
export const post = (path: string, body = {}, token = admin) => call('POST', path, body, token);
export const wrongFields = async (path: string, body: object) =>
  Object.keys((await post(path, body)).error.fields);
export const done = { status: 200, done: true };
export const tomorrow = () => new Date(Date.now() + 86_400_000).toISOString();

/** Sets up a database with one cluster. Calls use the token of the administrator ann by default. */
export function withApi(): void {
  withDatabase();
  beforeAll(async () => {
    target = await storeTarget('equities', 1);
    cluster = `/clusters/${target.clusterId}`;
    admin = await tokenOf('ann', 'administrator');
  });
}
