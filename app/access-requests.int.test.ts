// @needs hosts=0

import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { beforeAll, expect, test, vi } from 'vitest';
import { handleConsole } from '@/lib/api/console';
import { allRequests } from '@/lib/api/requests';
import { type RoleName, roles } from '@/lib/core/access/roles';
import { signOut } from '@/lib/identity/auth/sign-out';
import { listUsers, updateUser } from '@/lib/identity/auth/update-user';
import { statusHub } from '@/lib/monitoring/status/hub';
// biome-ignore lint/style/noRestrictedImports: the test announces a change as a write would
import { announce } from '@/lib/platform/db/changes/announce';
import { addUser, signIn, storeTarget } from '@/lib/testing/access/scene';
import { type Action, loadSurface, type Surface, stubClientComponents } from '@/lib/testing/access/surface';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { guarded } from '@/server/front.mjs';

const request = vi.hoisted(() => ({ headers: new Headers() }));
vi.mock('next/headers', () => ({
  headers: async () => request.headers,
  cookies: async () => ({ get: () => undefined }),
}));

let actions: Surface['actions'];
/** Each request's route. The routes of all operations come from one function. */
const closed = [...allRequests]
  .filter(([, { operation = 'start' }]) => operation === 'start')
  .map(([name, { method }]) => `${method} /api/${name}`);
const cookies = new Map<RoleName, string>();

withDatabase();
beforeAll(async () => {
  stubClientComponents();
  ({ actions } = await loadSurface());
  for (const role of roles) cookies.set(role, (await addUser({ username: role, role })).cookie);
});

function as(role: RoleName | undefined): void {
  request.headers = new Headers(role ? { cookie: cookies.get(role) ?? '' } : {});
}

/** Calls a route as a page would. Without `init`, the request has no input that could have an effect. */
async function call(name: string, init: RequestInit = {}): Promise<Response> {
  const [method = '', address] = name.split(' ');
  const asked = new Request(`http://deck${address}`, { method, ...init });
  return handleConsole(asked, { params: Promise.resolve({ name: address.split('/')[2] }) });
}

async function codeOf(name: string): Promise<string | undefined> {
  const answer = await call(name);
  expect(answer.headers.get('cache-control'), name).toContain('no-store');
  if (answer.ok) return void (await answer.body?.cancel());
  return (await answer.json()).error.code;
}

/**
 * Serves Deck as seen from the network: the request guard in front of the route that a request names. The
 * returned `ask` sends a request and returns the response's error code.
 */
async function open() {
  const behind: RequestListener = async ({ url = '', headers }, response) => {
    request.headers = new Headers(headers.cookie ? { cookie: headers.cookie } : {});
    const code = await codeOf(decodeURIComponent(url.slice(1))).catch(String);
    response.end(JSON.stringify({ error: { code } }));
  };
  const server = createServer(guarded(behind, { deckUrl: 'https://deck.example' }));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const ask = async (name: string, role: RoleName | undefined, origin: string | undefined) => {
    const method = name.split(' ')[0];
    const headers = { ...(role && { cookie: cookies.get(role) }), ...(origin && { origin }) };
    const answer = await fetch(`${url}/${encodeURIComponent(name)}`, { method, headers } as RequestInit);
    return (await answer.json()).error.code as string | undefined;
  };
  return { url, ask, close: () => server.close() };
}

test('every protected route rejects cross-origin requests and handles empty input without crashing', async () => {
  const { url, ask, close } = await open();
  for (const name of closed) {
    for (const origin of [undefined, url]) {
      expect.soft(await ask(name, undefined, origin), name).toBe('AUTH-REQUIRED');
      expect
        .soft((await ask(name, 'administrator', origin)) ?? '', name)
        .not.toMatch(/^(AUTH|UNEXPECTED|FOREIGN)-|Error/);
    }
    for (const role of [undefined, 'administrator'] as const)
      for (const origin of ['null', 'https://elsewhere.example', 'http://127.0.0.1:1'])
        expect.soft(await ask(name, role, origin), `${name} as ${role} from ${origin}`).toBe('FOREIGN-PAGE');
  }
  close();
});

test('a body that is not a JSON object gets 400, and an oversized one gets 413 without being read in full', async () => {
  as('operator');
  const taking = closed.filter(
    (name) => name.startsWith('POST ') && !allRequests.get(name.split('/')[2]).upload,
  );
  expect(taking.length).toBeGreaterThan(3);
  for (const name of taking) {
    for (const body of ['{', '[]', 'null']) expect((await call(name, { body })).status, name).toBe(400);
    let sent = 0;
    const pull = (to: ReadableStreamDefaultController<Uint8Array>) =>
      ++sent > 100 ? to.close() : to.enqueue(new Uint8Array(1_000_000).fill(32));
    const endless = { body: new ReadableStream({ pull }), duplex: 'half' } as RequestInit;
    expect((await call(name, endless)).status, name).toBe(413);
    expect(sent).toBeLessThan(20);
  }
});

test('a tab of another build is refused before anything is done, even if it is signed out', async () => {
  for (const role of ['administrator', undefined] as const) {
    as(role);
    for (const name of closed) {
      const answer = await call(name, { headers: { 'deck-build': 'older' } });
      expect.soft((await answer.json()).error.code, name).toBe('DECK-UPDATED');
    }
  }
});

test('a form’s check needs the request’s role, names the wrong fields, and changes nothing', async () => {
  const check = async (username: string) => {
    const body = JSON.stringify({ username, password: 'a-long-enough-secret', role: 'viewer' });
    const asked = new Request('http://deck/api/createUser?check', { method: 'POST', body });
    return (await handleConsole(asked, { params: Promise.resolve({ name: 'createUser' }) })).json();
  };
  as('operator');
  expect((await check('newcomer')).error.code).toBe('AUTH-FORBIDDEN');
  as('administrator');
  expect(Object.keys((await check('')).error.fields)).toEqual(['username']);
  expect(await check('newcomer')).toBeNull();
  expect(JSON.stringify(await listUsers())).not.toContain('newcomer');
});

test('a change tells its own tab which requests it has outdated, and the stream tells the others', async () => {
  as('operator');
  const stream = (await call('GET /api/live')).body as ReadableStream<Uint8Array>;
  const body = JSON.stringify({ reason: 'a test', endsAt: new Date(Date.now() + 3_600_000) });
  const answer = await call('POST /api/createSilence', { body });
  expect(JSON.parse(answer.headers.get('deck-changes'))).toMatchObject([
    { subject: 'alerts', readers: expect.arrayContaining(['listOpenIncidents']) },
  ]);
  let text = '';
  for await (const part of stream.pipeThrough(new TextDecoderStream())) {
    text += part;
    if (/event: changes\ndata: .*"subject":"alerts"/.test(text)) break;
  }
});

test('first-administrator set-up rejects host names that another site could point at Deck', async () => {
  const codeUnder = async (host: string, forwarded = host) => {
    request.headers = new Headers({ host, 'x-forwarded-host': forwarded });
    return (await (actions.get('setupAction') as Action)({}, undefined)).error?.code;
  };
  for (const name of ['elsewhere.example', 'localhost.elsewhere.example:3000', '10.0.0.5.elsewhere.example'])
    expect(await codeUnder(name), name).toBe('SETUP-NAME');
  expect(await codeUnder('localhost:3000', 'elsewhere.example')).toBe('SETUP-NAME');
  for (const name of ['localhost:3000', '10.0.0.5:3000', '[::1]:3000'])
    expect(await codeUnder(name), name).toBe('INVALID');
});

/** Starts reading the live status. Returns a function that waits for the stream to close. */
async function reads(): Promise<() => Promise<void>> {
  const reader = ((await call('GET /api/live')).body as ReadableStream<Uint8Array>).getReader();
  expect((await reader.read()).done).toBe(false);
  return async () => {
    while (!(await reader.read()).done);
  };
}

test('signing out closes the session’s live streams in every tab, but not those of the account’s other sessions', async () => {
  as('operator');
  const elsewhere = await reads();
  request.headers = new Headers({ cookie: await signIn('operator') });
  const tab = await reads();
  const other = await reads();
  await signOut();
  await Promise.all([tab(), other()]);
  const ended = vi.fn();
  elsewhere().then(ended);
  await new Promise((done) => setImmediate(done));
  expect(ended).not.toHaveBeenCalled();
});

test('disabling an account closes its live stream', async () => {
  as('viewer');
  const end = await reads();
  const { id = '' } = (await listUsers()).find(({ role }) => role === 'viewer') ?? {};
  await updateUser({ id, disabled: true }, { userName: 'test' });
  await end();
});

test('a live stream carries only the reader’s clusters, and ends when their roles change', async () => {
  const own = await storeTarget('equities', 1);
  const other = await storeTarget('derivatives', 2);
  const { id, cookie } = await addUser({
    username: 'desk',
    role: 'none',
    clusters: { [own.clusterId]: 'viewer' },
  });
  request.headers = new Headers({ cookie });
  let text = '';
  const stream = (await call('GET /api/live')).body as ReadableStream<Uint8Array>;
  const write = (part: string): void => {
    text += part;
  };
  const received = stream.pipeThrough(new TextDecoderStream()).pipeTo(new WritableStream({ write }));
  const { events, summaries, alerts } = statusHub();
  announce(['data'], [other.clusterId, own.clusterId]);
  await expect.poll(() => text).toContain(`"subject":"data","clusters":["${own.clusterId}"]`);
  events.emit('summaries', [...summaries.values()], [other.clusterId]);
  events.emit('alerts', alerts);
  await updateUser({ id, clusters: {} }, { userName: 'test' });
  await received;
  for (const trace of [other.clusterId, other.runId, other.name, '"open":2'])
    expect(text).not.toContain(trace);
});
