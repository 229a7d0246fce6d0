import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Flags } from '../usage';
import { runClient } from './main';

// The client's pauses take no time, but count on its clock.
const clock = vi.hoisted(() => ({ ms: 0 }));
vi.mock('node:timers/promises', () => ({
  setTimeout: async (ms: number) => {
    clock.ms += ms;
  },
}));

type Fault = (response: ServerResponse) => void;
const page =
  (status: number): Fault =>
  (response) =>
    response.writeHead(status, { 'content-type': 'text/html' }).end('<html>Sorry</html>');
const cut: Fault = (response) => response.destroy();

let outage: { from: RegExp; fault: Fault; seconds: number; until?: number } | undefined;
let posts: { path: string; key: unknown; note: unknown }[];
let isWaiting: boolean;

function answer(path: string): object {
  const review = { title: { en: 'Start', zh: '' }, findings: [] };
  if (path.endsWith('/maintenance/review')) return { clusters: [{ clusterId: 'c1', name: 'prod', review }] };
  if (path.endsWith('/review')) return review;
  if (path.endsWith('/start'))
    return isWaiting ? { state: 'waiting', requestId: 'q1' } : { state: 'started', runId: 'r1' };
  if (path.includes('/requests/')) return { state: 'started', runId: 'r1' };
  if (path.includes('/runs/')) return { id: 'r1', status: 'succeeded', active: false, stages: [] };
  if (path.endsWith('/open-items')) return { open: [] };
  if (path.endsWith('/operations')) return { items: [{ name: 'start', input: { properties: {} } }] };
  return { items: [{ id: 'c1', name: 'prod' }] };
}

const server = createServer(async (request, response) => {
  const path = request.url?.replace(/^\/api\/v1|\?.*/g, '') ?? '';
  const body = await text(request);
  if (body) posts.push({ path, key: request.headers['idempotency-key'], note: JSON.parse(body).note });
  if (outage?.from.test(path)) outage.until ??= clock.ms + outage.seconds * 1000;
  if (outage?.until && clock.ms < outage.until) outage.fault(response);
  else response.end(JSON.stringify(answer(path)));
});
await once(server.listen(0, '127.0.0.1'), 'listening');
afterAll(() => void server.close());

beforeEach(() => {
  clock.ms = 0;
  outage = undefined;
  posts = [];
  isWaiting = false;
  vi.stubEnv('DECK_TOKEN', 'deck_test');
  const now = vi.spyOn(performance, 'now').mockImplementation(() => clock.ms);
  onTestFinished(() => now.mockRestore());
});

async function deck(line: string, flags: Flags = {}) {
  let output = '';
  const spies = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, 'write').mockImplementation((part) => {
      output += part;
      return true;
    }),
  );
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const code = await runClient(line.split(' '), { url, ...flags }, 'en').finally(() => {
    for (const spy of spies) spy.mockRestore();
  });
  return { code, output };
}

const start = (flags: Flags = {}) => deck('run start', { cluster: 'prod', wait: true, ...flags });

test.each([
  ['502', page(502)],
  ['503', page(503)],
  ['504', page(504)],
  ['an error page with 404', page(404)],
  ['a maintenance page with 200', page(200)],
  ['cut connections', cut],
])('a command outlasts %s from its start to its last read', async (_, fault) => {
  isWaiting = true;
  for (const from of [/\/start$/, /\/requests\//, /\/runs\//, /open-items/]) {
    outage = { from, fault, seconds: 110 };
    posts = [];
    const { code, output } = await start();
    expect({ code, output }).toEqual({ code: 0, output: expect.stringContaining('Run r1 succeeded.') });
    expect(output.match(/Trying again/g)).toHaveLength(1);
    expect(output).not.toContain('Could not check');
    const keys = posts.filter(({ path }) => path.endsWith('/start')).map(({ key }) => key);
    expect([...new Set(keys)]).toEqual([expect.any(String)]);
  }
});

test('deck runs wait outlasts an outage behind a proxy, but fails at once at a wrong address', async () => {
  outage = { from: /runs/, fault: page(502), seconds: 60 };
  expect((await deck('runs wait r1')).code).toBe(0);
  outage = { from: /./, fault: cut, seconds: 60 };
  expect(await deck('runs wait r1')).toEqual({ code: 5, output: expect.not.stringContaining('continues') });
});

test.each([
  [/\/runs\//, {}, 120, /PROXY-NO-UPSTREAM.*The run continues.*deck runs wait r1/s],
  [/\/runs\//, { timeout: '30' }, 30, /The run continues/],
  [/\/requests\//, {}, 120, /The request stays open.*deck requests list/s],
])('giving up at %s with %j exits with 4 and says what goes on', async (from, flags, seconds, said) => {
  isWaiting = true;
  outage = { from, fault: page(502), seconds: 1000 };
  expect(await start(flags)).toEqual({ code: 4, output: expect.stringMatching(said) });
  expect(clock.ms / 1000).toBeGreaterThanOrEqual(seconds);
  expect(clock.ms / 1000).toBeLessThan(seconds + 10);
});

test('a start without an idempotency key is sent once, and its lost answer is explained', async () => {
  outage = { from: /maintenance$/, fault: page(504), seconds: 5 };
  const { code, output } = await deck('maintenance enter prod');
  expect({ code, output }).toEqual({ code: 5, output: expect.stringMatching(/TIMEOUT.*deck runs list/s) });
  expect(posts.filter(({ path }) => path.endsWith('/maintenance'))).toHaveLength(1);
});

test.each([
  [504, /PROXY-TIMEOUT.*proxy_read_timeout/s],
  [502, /PROXY-NO-UPSTREAM.*proxy_pass/s],
  [413, /PROXY-TOO-LARGE.*client_max_body_size/s],
  [403, /PROXY-BLOCKED.*firewall/s],
])('a %i on the review names its cause at once', async (status, said) => {
  outage = { from: /review/, fault: page(status), seconds: 1000 };
  expect(await start()).toEqual({ code: 5, output: expect.stringMatching(said) });
  expect(posts).toHaveLength(1);
});

test('--note goes with every change, and with no review', async () => {
  await start({ note: 'CHG-1' });
  await deck('runs cancel r1', { note: 'CHG-2' });
  expect(posts.map(({ note }) => note)).toEqual([undefined, 'CHG-1', 'CHG-2']);
});
